package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.value.Rejection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the table in docs/reference/rejections.md matches each rejection's Javadoc. Run this
 * test with {@code -Dapi.accept} to regenerate the table.
 */
final class RejectionsPageTest {
  private static final Path PAGE = Path.of("..", "..", "docs", "reference", "rejections.md");
  private static final Path SOURCE = Path.of("..", "..", "core", "src", "main", "java");
  private static final String HEADER = "| code | HTTP | meaning | details |\n|---|---|---|---|\n";

  /**
   * Matches the source code of a rejection record. Captures the Javadoc's first paragraph, the
   * name, the components, the rejection code and the kind.
   */
  private static final Pattern REJECTION =
      Pattern.compile(
          "(?s)/\\*\\*(?<text>.*?)(?:(?:<p>|@param).*?)?\\*/\\s*public record (?<name>\\w+)\\((?<parts>.*?)\\)"
              + "\\s*implements Rejection.*?return \"(?<code>\\w+)\".*?Kind\\.(?<kind>\\w+);");

  private static final Pattern COMPONENT = Pattern.compile("(\\w+)\\s*(?:,|$)");
  private static final Pattern JAVADOC_MARKUP = Pattern.compile("@\\w|</?[a-z]|&\\w+;");
  private static final Map<String, Integer> STATUS =
      Map.of(
          Rejection.Kind.NOT_FOUND.name(), 404,
          Rejection.Kind.CONFLICT.name(), 409,
          Rejection.Kind.LIMIT.name(), 422);

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Converts Javadoc text to a single line of Markdown. */
  private static String toMarkdown(String javadoc) {
    return javadoc
        .replaceAll("(\\s|\\*)+", " ")
        .replaceAll("\\{@linkplain \\S+ ([^}]+)}", "$1")
        .replaceAll("\\{@link (\\w+)#(\\w+)[^}]*}", "`$1.$2`")
        .replaceAll("\\{@code ([^}]+)}", "`$1`")
        .strip();
  }

  private static String tableRow(Matcher rejection) {
    String parts =
        COMPONENT
            .matcher(rejection.group("parts").replaceAll("<.*?>", ""))
            .results()
            .map((MatchResult part) -> part.group(1))
            .collect(Collectors.joining(", "));
    return "| `%s` | %d | %s | `%s(%s)` |"
        .formatted(
            rejection.group("code"),
            STATUS.get(rejection.group("kind")),
            toMarkdown(rejection.group("text")),
            rejection.group("name"),
            parts);
  }

  @Test
  void documentedTableAgreesWithJavadoc() throws IOException {
    List<String> lines;
    try (Stream<Path> files = Files.walk(SOURCE)) {
      lines =
          files
              .filter(Files::isRegularFile)
              .map(RejectionsPageTest::read)
              .filter(source -> source.contains("implements Rejection"))
              .map(REJECTION::matcher)
              .filter(Matcher::find)
              .map(RejectionsPageTest::tableRow)
              .sorted()
              .toList();
    }
    assertThat(lines).hasSizeGreaterThan(20);
    assertThat(lines).as("rows with Javadoc markup").noneMatch(JAVADOC_MARKUP.asPredicate());
    String page = read(PAGE);
    String expected =
        page.substring(0, page.indexOf(HEADER)) + HEADER + String.join("\n", lines) + "\n";
    if (System.getProperty("api.accept") != null) {
      Files.writeString(PAGE, expected);
    }
    assertThat(read(PAGE)).as("%s: see the Javadoc of this test", PAGE).isEqualTo(expected);
  }
}
