package io.orderingengine.catalog;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.Require;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.SearchText;
import java.util.List;
import java.util.regex.Pattern;

/** Splits the text of a search box into the words of a {@link ProductQuery}. */
final class SearchWords {
  private static final int MAX_WORDS = 16;

  /** Keeps a word's regular expression within the size limits of the databases. */
  private static final int MAX_WORD_LENGTH = 64;

  /**
   * Matches a space or an invisible character, and the Hangul vowels, final consonants and kana
   * voicing marks at the start of a word. Like an accent, such a character belongs to a preceding
   * letter.
   */
  private static final Pattern SEPARATOR =
      Pattern.compile("[\\p{javaWhitespace}\\p{Cf}][\\u1160-\\u11FF\\u3099\\u309A]*");

  private SearchWords() {}

  static List<String> of(String text) {
    if (Require.present("text", text).isBlank()) {
      return List.of();
    }
    List<String> words =
        SEPARATOR
            .splitAsStream(" " + SearchText.foldName(Require.text("text", text, Require.TEXT)))
            .filter(word -> !word.isEmpty())
            .distinct()
            .toList();
    if (words.size() > MAX_WORDS) {
      throw new InvalidArgumentException(
          "text", text, "must have at most " + MAX_WORDS + " words, but has " + words.size());
    }
    words.forEach(word -> requireShort(word, text));
    return words;
  }

  private static void requireShort(String word, String text) {
    if (word.length() > MAX_WORD_LENGTH) {
      String rule = "must have words of at most %s characters, but has '%s'";
      throw new InvalidArgumentException(
          "text", text, rule.formatted(MAX_WORD_LENGTH, Truncate.value(word)));
    }
  }
}
