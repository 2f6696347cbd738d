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

  /** Maps each lower-case letter that has case variants to all of its variants. */
  private static final Map<Integer, List<Integer>> FORMS =
      IntStream.rangeClosed(0, MAX_CASED_CODE_POINT)
          .boxed()
          .collect(groupingBy(CaseInsensitiveRegex::foldCase))
          .values()
          .stream()
          .filter(forms -> forms.size() > 1)
          .collect(toUnmodifiableMap(forms -> foldCase(forms.get(0)), List::copyOf));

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
   * character class is faster, but is safe only for ASCII if the database matches byte by byte.
   */
  private static String anyOf(List<Integer> forms, boolean unicodeClasses) {
    boolean isClass = unicodeClasses || forms.stream().allMatch(CaseInsensitiveRegex::isAscii);
    String all = forms.stream().map(Character::toString).collect(joining(isClass ? "" : "|"));
    return isClass ? "[" + all + "]" : "(?:" + all + ")";
  }

  private static boolean isAscii(int character) {
    return character < 128;
  }

  /**
   * Returns a regular expression that finds {@code text} regardless of case.
   *
   * @param unicodeClasses whether character classes may contain non-ASCII characters
   */
  static String regex(String text, boolean unicodeClasses) {
    return text.codePoints().mapToObj(each -> regex(each, unicodeClasses)).collect(joining());
  }

  private static String regex(int character, boolean unicodeClasses) {
    List<Integer> forms = FORMS.get(foldCase(character));
    if (forms != null) {
      return anyOf(forms, unicodeClasses);
    }
    String itself = Character.toString(character);
    boolean mayBeSyntax = isAscii(character) && !Character.isDigit(character);
    return mayBeSyntax ? "\\" + itself : itself;
  }
}
