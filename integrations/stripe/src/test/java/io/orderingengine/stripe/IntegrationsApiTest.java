package io.orderingengine.stripe;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the public API of the starter and of this module with the snapshots in {@code
 * docs/api/integrations}, which {@code ReleasedApiTest} also reads. {@code PublicApiTest} cannot
 * cover these two modules, because it runs before they are built. To accept a change, run this test
 * with {@code -Dapi.accept}, and commit the files.
 */
class IntegrationsApiTest {
  private static final Path FOLDER = Path.of("..", "..", "docs", "api", "integrations");
  private static final ToolProvider JAVAP = ToolProvider.findFirst("javap").orElseThrow();

  @ParameterizedTest
  @CsvSource({"spring-boot-starter, io.orderingengine.spring", "stripe, io.orderingengine.stripe"})
  void publicApiMatchesCommittedSnapshot(String folder, String module) throws IOException {
    String api = describe(Path.of("..", folder, "target", "classes"));
    Path file = FOLDER.resolve(module + ".txt");
    if (System.getProperty("api.accept") != null) {
      Files.writeString(file, api);
    }
    assertThat(api).as("%s: see the Javadoc of this test", file).isEqualTo(Files.readString(file));
  }

  private static String describe(Path classes) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      return files
          .map(Path::toString)
          .filter(file -> file.endsWith(".class"))
          .sorted()
          .map(IntegrationsApiTest::javap)
          .filter(lines -> lines.get(0).startsWith("public "))
          .map(IntegrationsApiTest::block)
          .collect(joining("\n"));
    }
  }

  /**
   * Returns the output of {@code javap} for a class file: the type's declaration, its public
   * members, and a closing brace.
   */
  private static List<String> javap(String file) {
    var text = new StringWriter();
    var out = new PrintWriter(text);
    assertThat(JAVAP.run(out, out, "-public", "-cp", ".", file)).as("%s", text).isZero();
    return text.toString().lines().filter(line -> !line.startsWith("Compiled from")).toList();
  }

  /** Formats a type like the other snapshot files in {@code docs/api}. */
  private static String block(List<String> lines) {
    String name = lines.get(0).replaceFirst(".*?(?:class|interface) ([\\w.$]+).*", "$1");
    String members =
        String.join("\n", lines)
            .replaceAll("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])", "")
            .replaceAll(",(?=\\S)", ", ")
            .replace("public ", "")
            .replace("abstract ", "");
    return name + "\n" + members + "\n";
  }
}
