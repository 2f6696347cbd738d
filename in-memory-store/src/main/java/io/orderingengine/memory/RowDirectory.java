package io.orderingengine.memory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A map from ids to values, implemented as a paged array so that a lookup needs neither hashing nor
 * boxing. Pages are allocated on demand, and each id in a page costs 4 bytes, even if unused. Ids
 * too distant for the array are kept in a sorted map; only ids chosen by the application can be
 * that distant.
 *
 * <p>Any thread can read, but only one thread at a time can write. Values are safely published.
 */
final class RowDirectory<V> {
  private static final int BITS = 10;
  private static final int PAGE = 1 << BITS;

  /** The maximum number of pages, which is enough for two billion ids. */
  private static final int MAX_PAGES = 1 << 21;

  private final ConcurrentNavigableMap<Long, V> far = new ConcurrentSkipListMap<>();
  private volatile Pages<V> near = new Pages<>(0, pages(0));

  /** A range of consecutive pages. A page's number is the upper bits of the ids in that page. */
  private static final class Pages<V> {
    /** The number of the first page. */
    final long first;

    final @Nullable AtomicReferenceArray<V>[] all;

    Pages(long first, @Nullable AtomicReferenceArray<V>[] all) {
      this.first = first;
      this.all = all;
    }

    @Nullable AtomicReferenceArray<V> get(long number) {
      long index = number - first;
      return index >= 0 && index < all.length ? all[(int) index] : null;
    }

    /**
     * Returns a range that includes the given page number, or null if the range would get too
     * large.
     */
    @Nullable Pages<V> with(long number) {
      if (all.length == 0) {
        return new Pages<>(number, pages(1));
      }
      long index = number - first;
      if (index >= 0 && index < all.length) {
        return this;
      }
      long needed = index < 0 ? all.length - index : index + 1;
      if (needed > MAX_PAGES || needed < 0) {
        return null;
      }
      int length = (int) Math.min(MAX_PAGES, Math.max(needed, 2L * all.length));
      long start = index < 0 ? first + all.length - length : first;
      @Nullable AtomicReferenceArray<V>[] more = pages(length);
      System.arraycopy(all, 0, more, (int) (first - start), all.length);
      return new Pages<>(start, more);
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // generic array creation
  private static <V> @Nullable AtomicReferenceArray<V>[] pages(int count) {
    return new AtomicReferenceArray[count];
  }

  @Nullable V get(long id) {
    AtomicReferenceArray<V> page = near.get(id >> BITS);
    if (page != null) {
      return page.getAcquire((int) id & (PAGE - 1));
    }
    return far.isEmpty() ? null : far.get(id);
  }

  /**
   * Returns up to {@code limit} values of the given type with ids above {@code id}, in id order.
   */
  <T extends V> List<T> after(long id, int limit, Class<T> type) {
    List<T> found = new ArrayList<>();
    Pages<V> pages = near;
    long start = pages.first << BITS;
    if (!far.isEmpty()) {
      add(far.subMap(id, false, Math.max(id, start), true), limit, type, found);
    }
    long first = id >> BITS;
    for (long page = Math.max(first, pages.first);
        page < pages.first + pages.all.length && found.size() < limit;
        page++) {
      int next = page == first ? ((int) id & (PAGE - 1)) + 1 : 0;
      add(pages.get(page), next, limit, type, found);
    }
    if (!far.isEmpty()) {
      add(far.tailMap(Math.max(id, start), false), limit, type, found);
    }
    return found;
  }

  private static <T> void add(Map<Long, ?> values, int limit, Class<T> type, List<T> found) {
    values.values().stream()
        .filter(type::isInstance)
        .limit((long) limit - found.size())
        .forEach(value -> found.add(type.cast(value)));
  }

  private static <T> void add(
      @Nullable AtomicReferenceArray<?> page, int first, int limit, Class<T> type, List<T> found) {
    for (int i = first; page != null && i < PAGE && found.size() < limit; i++) {
      Object value = page.getAcquire(i);
      if (type.isInstance(value)) {
        found.add(type.cast(value));
      }
    }
  }

  @SuppressWarnings("NullAway") // null is also the value of an element that was never set
  void put(long id, @Nullable V value) {
    AtomicReferenceArray<V> page = page(id >> BITS);
    if (page != null) {
      page.setRelease((int) id & (PAGE - 1), value);
    } else if (value == null) {
      far.remove(id);
    } else {
      far.put(id, value);
    }
  }

  /** Returns a page, allocating it if needed, or null if the page is too distant for the array. */
  private @Nullable AtomicReferenceArray<V> page(long number) {
    AtomicReferenceArray<V> page = near.get(number);
    Pages<V> pages = page == null ? near.with(number) : null;
    if (pages != null) {
      page = new AtomicReferenceArray<>(PAGE);
      pages.all[(int) (number - pages.first)] = page;
      near = pages;
    }
    return page;
  }
}
