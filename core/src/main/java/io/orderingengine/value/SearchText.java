package io.orderingengine.value;

import java.text.Normalizer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The rules by which searches compare text, in every store and locale. Thread-safe. */
public final class SearchText {
  /** The base letters for the code points up to the end of the Latin and Greek blocks. */
  private static final int[] BASE_LETTERS =
      IntStream.range(0, 0x2000).map(SearchText::baseLetter).toArray();

  private static final Pattern SYLLABLES =
      Pattern.compile(
          "[\\u1100-\\u11FF\\uAC00-\\uD7A3][\\u1160-\\u11FF]+|[\\u3041-\\u30FE][\\u3099\\u309A]");

  private static final int SOFT_HYPHEN = 0xAD;

  private SearchText() {}

  /**
   * Removes white space, non-breaking and zero-width spaces, and direction marks from both ends.
   */
  public static String trim(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isInvisible(text.charAt(start))) {
      start++;
    }
    while (start < end && isInvisible(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  /**
   * Returns the form in which tracking numbers are compared: in one case, and without spaces and
   * hyphens.
   */
  public static String foldReference(String text) {
    var folded = new StringBuilder(text.length());
    foldId(text)
        .chars()
        .filter(
            each ->
                !isInvisible((char) each) && Character.getType(each) != Character.DASH_PUNCTUATION)
        .forEach(each -> folded.append((char) each));
    return folded.toString();
  }

  /** Returns the form in which ids are compared: {@linkplain #trim trimmed}, and in one case. */
  public static String foldId(String text) {
    var folded = new StringBuilder(text.length());
    trim(text).codePoints().forEach(each -> folded.appendCodePoint(foldCase(each)));
    return folded.toString();
  }

  /**
   * Returns the form in which names are compared: in one case, without accents on Latin, Greek and
   * Cyrillic letters, with {@code ss} for {@code ß}, with composed Hangul and kana, without soft
   * hyphens, with ASCII for its full-width forms, with {@code x} for {@code ×}, and with plain
   * apostrophes, quotation marks, hyphens and spaces.
   */
  public static String foldName(String text) {
    var folded = new StringBuilder(text.length());
    composed(text)
        .codePoints()
        .map(SearchText::foldCase)
        .filter(each -> !isAccent(each) && each != SOFT_HYPHEN)
        .forEach(each -> folded.appendCodePoint(plain(each)));
    return folded.toString().replace("ß", "ss");
  }

  /** Composes syllables that macOS and some keyboards store as several code points. */
  private static String composed(String text) {
    return SYLLABLES
        .matcher(text)
        .replaceAll(parts -> Normalizer.normalize(parts.group(), Normalizer.Form.NFC));
  }

  private static boolean isInvisible(char character) {
    return Character.isWhitespace(character)
        || Character.isSpaceChar(character)
        || Character.getType(character) == Character.FORMAT
        || character == 0x85 // next line
        || character == 0x3164; // Hangul filler
  }

  /** Converts to upper case first, because some letters have two lower-case forms. */
  private static int foldCase(int character) {
    return Character.toLowerCase(Character.toUpperCase(character));
  }

  private static boolean isAccent(int character) {
    return character >= 0x300 && character <= 0x36F;
  }

  private static int plain(int character) {
    if (character >= '！' && character <= '～') {
      return character - '！' + '!';
    }
    int base = character < BASE_LETTERS.length ? BASE_LETTERS[character] : character;
    return switch (base) {
      case '’', '‘', 'ʼ', 'ʻ', '´', '′' -> '\'';
      case '“', '”', '„', '″' -> '"';
      case '‐', '‑', '‒', '–', '—', '−' -> '-';
      case '×' -> 'x';
      case 'ø' -> 'o';
      case 'ł' -> 'l';
      case 'đ' -> 'd';
      default -> Character.isSpaceChar(base) ? ' ' : base;
    };
  }

  private static int baseLetter(int character) {
    String parts = Normalizer.normalize(Character.toString(character), Normalizer.Form.NFD);
    return Character.isLetter(character) && parts.length() > 1 && isAccent(parts.charAt(1))
        ? foldCase(parts.charAt(0))
        : character;
  }
}
