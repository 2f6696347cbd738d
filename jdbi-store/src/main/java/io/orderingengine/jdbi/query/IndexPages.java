package io.orderingengine.jdbi.query;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Seeks in an index of texts, and answers later seeks from the pages that it has read. Not
 * thread-safe.
 */
final class IndexPages {
  private final int pageSize;
  private final Function<String, List<String>> read;
  private final NavigableMap<String, List<String>> pagesByStart = new TreeMap<>();

  /**
   * Creates an index of which nothing was read.
   *
   * @param read returns a page of the values at or after its argument, in binary order
   */
  IndexPages(int pageSize, Function<String, List<String>> read) {
    this.pageSize = pageSize;
    this.read = read;
  }

  /** Returns the first value at or after {@code from}. */
  Optional<String> firstFrom(String from) {
    Map.Entry<String, List<String>> known = pagesByStart.floorEntry(from);
    if (known != null) {
      List<String> page = known.getValue();
      int found = Collections.binarySearch(page, from);
      int next = found < 0 ? -found - 1 : found;
      if (isInOrder(next == 0 ? known.getKey() : page.get(next - 1), from)
          && (next < page.size() ? isInOrder(from, page.get(next)) : page.size() < pageSize)) {
        return page.subList(next, page.size()).stream().findFirst();
      }
    }
    List<String> page = read.apply(from);
    pagesByStart.put(from, page);
    return page.stream().findFirst();
  }

  /** Checks both binary orders: H2 compares UTF-16 units, and the others compare code points. */
  private static boolean isInOrder(String first, String second) {
    int length = Math.min(first.length(), second.length());
    for (int i = 0; i < length; i++) {
      if (first.charAt(i) != second.charAt(i)) {
        return first.charAt(i) < second.charAt(i) && first.codePointAt(i) < second.codePointAt(i);
      }
    }
    return first.length() <= second.length();
  }
}
