package io.orderingengine.jdbi.rows;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Builds regular expressions that ignore case by the rules of {@link String#equalsIgnoreCase}.
 * {@code LOWER} and {@code ILIKE} are not used, because their rules vary by database and locale.
 */
final class CaseInsensitiveRegex {
  /** An upper bound for the code points that have case variants. */
  private static final int MAX_CASED_CODE_POINT = 0x1FFFF;

  /**
   * Maps each lower-case letter that has case variants to a pattern that matches all of its
   * variants.
   */
  private static final Map<Integer, String> FORMS =
      IntStream.rangeClosed(0, MAX_CASED_CODE_POINT)
          .boxed()
          .collect(groupingBy(CaseInsensitiveRegex::foldCase))
          .values()
          .stream()
          .filter(forms -> forms.size() > 1)
          .collect(toUnmodifiableMap(forms -> foldCase(forms.get(0)), CaseInsensitiveRegex::anyOf));

  private CaseInsensitiveRegex() {}

  /**
   * Folds a character's case. Converts to upper case first, because some letters have two
   * lower-case forms.
   */
  private static int foldCase(int character) {
    return Character.toLowerCase(Character.toUpperCase(character));
  }

  /**
   * Returns a pattern that matches any of the forms, such as {@code [Aa]} or {@code (?:Σ|ς|σ)}. A
   * character class is faster, but is safe only for ASCII, because some databases match byte by
   * byte.
   */
  private static String anyOf(List<Integer> forms) {
    boolean areBytes = forms.stream().allMatch(CaseInsensitiveRegex::isAscii);
    String all = forms.stream().map(Character::toString).collect(joining(areBytes ? "" : "|"));
    return areBytes ? "[" + all + "]" : "(?:" + all + ")";
  }

  private static boolean isAscii(int character) {
    return character < 128;
  }

  /**
   * Returns a regular expression that finds {@code text} regardless of case, and works on all
   * supported databases.
   */
  static String regex(String text) {
    return text.codePoints().mapToObj(CaseInsensitiveRegex::regex).collect(joining());
  }

  private static String regex(int character) {
    String itself = Character.toString(character);
    boolean mayBeSyntax = isAscii(character) && !Character.isDigit(character);
    return FORMS.getOrDefault(foldCase(character), mayBeSyntax ? "\\" + itself : itself);
  }
}
