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
 * that are too far from the other ids to fit in the array are kept in a sorted map. This happens
 * only with ids that the application chose.
 *
 * <p>Any thread can read, but only one thread at a time can write. Values are safely published.
 */
final class PagedIdMap<V> {
  private static final int PAGE_BITS = 10;
  private static final int PAGE_SIZE = 1 << PAGE_BITS;

  /** The maximum number of pages, which is enough for two billion ids. */
  private static final int MAX_PAGES = 1 << 21;

  private final ConcurrentNavigableMap<Long, V> distant = new ConcurrentSkipListMap<>();
  private volatile PageRange<V> nearby = new PageRange<>(0, pages(0));

  /** A range of consecutive pages. The upper bits of an id select its page number. */
  private static final class PageRange<V> {
    /** The page number at which this range starts. */
    final long first;

    final @Nullable AtomicReferenceArray<V>[] all;

    PageRange(long first, @Nullable AtomicReferenceArray<V>[] all) {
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
    @Nullable PageRange<V> including(long number) {
      if (all.length == 0) {
        return new PageRange<>(number, pages(1));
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
      return new PageRange<>(start, more);
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // generic array creation
  private static <V> @Nullable AtomicReferenceArray<V>[] pages(int count) {
    return new AtomicReferenceArray[count];
  }

  @Nullable V get(long id) {
    AtomicReferenceArray<V> page = nearby.get(id >> PAGE_BITS);
    if (page != null) {
      return page.getAcquire((int) id & (PAGE_SIZE - 1));
    }
    return distant.isEmpty() ? null : distant.get(id);
  }

  /**
   * Returns up to {@code limit} values of the given type with ids above {@code id}, in id order.
   */
  <T extends V> List<T> after(long id, int limit, Class<T> type) {
    List<T> found = new ArrayList<>();
    PageRange<V> pages = nearby;
    long start = pages.first << PAGE_BITS;
    if (!distant.isEmpty()) {
      add(distant.subMap(id, false, Math.max(id, start), true), limit, type, found);
    }
    long first = id >> PAGE_BITS;
    for (long page = Math.max(first, pages.first);
        page < pages.first + pages.all.length && found.size() < limit;
        page++) {
      int next = page == first ? ((int) id & (PAGE_SIZE - 1)) + 1 : 0;
      add(pages.get(page), next, limit, type, found);
    }
    if (!distant.isEmpty()) {
      add(distant.tailMap(Math.max(id, start), false), limit, type, found);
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
    for (int i = first; page != null && i < PAGE_SIZE && found.size() < limit; i++) {
      Object value = page.getAcquire(i);
      if (type.isInstance(value)) {
        found.add(type.cast(value));
      }
    }
  }

  @SuppressWarnings("NullAway") // storing null is safe: unset elements are null too
  void put(long id, @Nullable V value) {
    AtomicReferenceArray<V> page = page(id >> PAGE_BITS);
    if (page != null) {
      page.setRelease((int) id & (PAGE_SIZE - 1), value);
    } else if (value == null) {
      distant.remove(id);
    } else {
      distant.put(id, value);
    }
  }

  /**
   * Returns a page, allocating it if needed. Returns null if the page is too far from the existing
   * pages to fit in the array.
   */
  private @Nullable AtomicReferenceArray<V> page(long number) {
    AtomicReferenceArray<V> page = nearby.get(number);
    PageRange<V> pages = page == null ? nearby.including(number) : null;
    if (pages != null) {
      page = new AtomicReferenceArray<>(PAGE_SIZE);
      pages.all[(int) (number - pages.first)] = page;
      nearby = pages;
    }
    return page;
  }
}
