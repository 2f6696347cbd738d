package io.orderingengine.catalog;

import io.orderingengine.support.Require;
import io.orderingengine.value.SearchText;
import java.util.List;
import java.util.regex.Pattern;

/** Splits the text of a search box into the words of a {@link ProductQuery}. */
final class SearchWords {
  private static final int MAX_WORDS = 16;

  /** Keeps a word's regular expression within the size limits of the databases. */
  private static final int MAX_WORD_LENGTH = 64;

  /**
   * Matches a space, a comma or an invisible character, and the Hangul vowels, final consonants and
   * kana voicing marks at the start of a word. Like an accent, such a character belongs to a
   * preceding letter.
   */
  private static final Pattern SEPARATOR =
      Pattern.compile("[\\p{javaWhitespace}\\p{Cf},、][\\u1160-\\u11FF\\u3099\\u309A]*");

  private SearchWords() {}

  static List<String> of(String text) {
    String folded = SearchText.foldName(SearchText.trim(Require.present("text", text)));
    return SEPARATOR
        .splitAsStream(" " + storable(prefix(folded, Require.TEXT)))
        .filter(word -> !word.isEmpty())
        .map(word -> prefix(word, MAX_WORD_LENGTH))
        .distinct()
        .limit(MAX_WORDS)
        .toList();
  }

  /** Replaces NUL and unpaired surrogates, which no stored text contains, with spaces. */
  private static String storable(String text) {
    var storable = new StringBuilder();
    text.codePoints()
        .map(each -> each == 0 || Character.getType(each) == Character.SURROGATE ? ' ' : each)
        .forEach(storable::appendCodePoint);
    return storable.toString();
  }

  private static String prefix(String text, int max) {
    if (text.length() <= max) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max);
  }
}
