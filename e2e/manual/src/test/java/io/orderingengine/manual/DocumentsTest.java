package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every Java snippet in the documents is tested, and that no link is broken. */
final class DocumentsTest {
  private static final Path ROOT = Path.of("..", "..");

  private static final Pattern SNIPPET = Pattern.compile("(?ms)^```java\n(.*?)^```$");
  private static final Pattern TAGGED =
      Pattern.compile("(?s)// tag::(\\w+)\\[\\]\n(.*?) *// end::\\1\\[\\]");
  private static final Pattern LINK = Pattern.compile("\\]\\(((?!http)[^)#]+)[^)]*\\)");

  /**
   * The pages to skip. Their snippets are tested in e2e/applications or by {@link ReadmeTest}, or
   * quoted from the engine's source.
   */
  private static final List<Path> SKIPPED_PAGES =
      List.of(
          Path.of("docs", "quarkus-micronaut-jakarta.md"),
          Path.of("docs", "spring-boot.md"),
          Path.of("docs", "tutorial.md"),
          Path.of("README.md"),
          Path.of("ARCHITECTURE.md"));

  private static Stream<Path> files(String folder, String suffix) {
    try (Stream<Path> all = Files.walk(ROOT.resolve(folder))) {
      return all.filter(file -> file.toString().endsWith(suffix)).toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<Path> pages() {
    return Stream.concat(
            Stream.of(
                    "README.md",
                    "ARCHITECTURE.md",
                    "CONTRIBUTING.md",
                    "SECURITY.md",
                    "benchmarks/README.md")
                .map(ROOT::resolve),
            files("docs", ".md"))
        .map(ROOT::relativize);
  }

  private static Stream<String> found(Pattern pattern, Path file) {
    try {
      return pattern
          .matcher(Files.readString(file))
          .results()
          .map(each -> each.group(each.groupCount()))
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> unindented(String code) {
    return code.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }

  @Test
  void everySnippetIsTested() {
    List<List<String>> tested =
        Stream.of(
                "e2e/applications/src",
                "e2e/manual/src",
                "examples/src",
                "in-memory-store/src/test",
                "jdbi-store/src/test",
                "integrations/stripe/src",
                "integrations/spring-boot-starter/src")
            .flatMap(folder -> files(folder, ".java"))
            .flatMap(file -> found(TAGGED, file))
            .map(DocumentsTest::unindented)
            .toList();
    List<List<String>> shown =
        pages()
            .filter(page -> !SKIPPED_PAGES.contains(page))
            .flatMap(page -> found(SNIPPET, ROOT.resolve(page)))
            .map(DocumentsTest::unindented)
            .toList();
    assertThat(shown).hasSizeGreaterThan(10);
    assertThat(tested).as("tagged code, of which the documents show all").hasSameElementsAs(shown);
  }

  @ParameterizedTest
  @MethodSource("pages")
  void everyLinkPointsToExistingFile(Path page) {
    Path folder = ROOT.resolve(page).getParent();
    assertThat(found(LINK, ROOT.resolve(page)).filter(link -> !Files.exists(folder.resolve(link))))
        .as("links that lead nowhere")
        .isEmpty();
  }
}
