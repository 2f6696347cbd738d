package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.OutputCapture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Compiles and runs the README's snippets, each pasted unchanged into its own file. */
@Tag("everything")
final class ReadmeTest {
  private static final Pattern SNIPPET = Pattern.compile("(?ms)^```java\n(.*?)^```$");
  private static final Pattern PRINTED = Pattern.compile("println.*; // (.*)");
  private static final List<String> CLASSES = List.of("ShopTest", "Shop", "DatabaseShop");

  private static URLClassLoader compiled;

  private static List<String> inReadme(Pattern pattern) throws IOException {
    String readme = Files.readString(Path.of("..", "..", "README.md"));
    return pattern.matcher(readme).results().map(match -> match.group(1)).toList();
  }

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    List<String> snippets = inReadme(SNIPPET);
    assertThat(snippets).hasSameSizeAs(CLASSES);
    var arguments =
        new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
    for (int i = 0; i < snippets.size(); i++) {
      Path file = folder.resolve(CLASSES.get(i) + ".java");
      arguments.add(Files.writeString(file, snippets.get(i)).toString());
    }
    var messages = new StringWriter();
    var out = new PrintWriter(messages);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(out, out, arguments.toArray(String[]::new))).as("%s", messages).isZero();
    compiled =
        new URLClassLoader(new URL[] {folder.toUri().toURL()}, ReadmeTest.class.getClassLoader());
  }

  @AfterAll
  static void close() throws IOException {
    if (compiled != null) {
      compiled.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Shop", "DatabaseShop"})
  void programPrintsWhatItsCommentsShow(String program) throws Exception {
    Method main = compiled.loadClass(program).getMethod("main", String[].class);
    assertThat(OutputCapture.linesOf(out -> main.invoke(null, (Object) new String[0])))
        .isNotEmpty()
        .isEqualTo(inReadme(PRINTED));
  }

  @Test
  void unitTestPasses() throws ClassNotFoundException {
    Class<?> type = compiled.loadClass("ShopTest");
    List<Method> tests =
        AnnotationSupport.findAnnotatedMethods(type, Test.class, HierarchyTraversalMode.TOP_DOWN);
    assertThat(tests).hasSize(1);
    ReflectionSupport.invokeMethod(tests.get(0), ReflectionSupport.newInstance(type));
  }
}
