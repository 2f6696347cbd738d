package io.orderingengine.jdbi.imports;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Parses the word lists in this package's resources. Each line contains a list's name followed by
 * its words. An indented line continues the previous line, and a line that starts with # is a
 * comment.
 */
final class WordList {
  private WordList() {}

  static Map<String, List<String>> read(String file) {
    try (InputStream bytes = WordList.class.getResourceAsStream(file)) {
      String text =
          new String(Objects.requireNonNull(bytes, file).readAllBytes(), StandardCharsets.UTF_8);
      Map<String, List<String>> words = new LinkedHashMap<>();
      text.replaceAll("\\R +", " ")
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(line -> List.of(line.split(" ", -1)))
          .forEach(line -> words.put(line.get(0), line.subList(1, line.size())));
      return words;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
