package io.orderingengine.internal.order.model;

import io.orderingengine.order.Checkout;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application's own keys and values of an order. Immutable. */
public final class Metadata {
  private final SortedMap<String, String> entries;

  public Metadata(Map<String, String> entries) {
    this.entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
  }

  /** Returns the entries, sorted by key. */
  public Map<String, String> entries() {
    return entries;
  }

  /** Returns the metadata with these values, and without the keys whose value is null. */
  public Metadata with(Map<String, @Nullable String> changes) {
    Map<String, String> next = new HashMap<>(entries);
    changes.forEach((key, value) -> next.compute(key, (same, earlier) -> value));
    return new Metadata(next);
  }

  /** Returns the keys that were added, changed or removed since {@code earlier}, sorted. */
  public List<String> keysChangedSince(Metadata earlier) {
    return Stream.concat(entries.keySet().stream(), earlier.entries.keySet().stream())
        .filter(key -> !Objects.equals(entries.get(key), earlier.entries.get(key)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the first key that was added since {@code earlier} and exceeds the limit, if any. */
  Optional<String> excessKeySince(Metadata earlier) {
    List<String> added =
        entries.keySet().stream().filter(key -> !earlier.entries.containsKey(key)).toList();
    int room = Checkout.MAX_METADATA_KEYS - (entries.size() - added.size());
    return added.stream().skip(Math.max(0, room)).findFirst();
  }
}
