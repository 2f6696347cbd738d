package io.orderingengine.contract.model.drivers;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.rules.ModelState;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Maps a store's ids to the entity numbers that {@link Call}s use. Each kind of entity is numbered
 * from 1 in creation order.
 */
public final class EntityNumbers {
  /** Whether incoming units were announced. Arrivals and write-offs then take a later read. */
  public volatile boolean hasIncoming;

  /** The kinds of entity that are numbered. */
  public enum Kind {
    USER,
    PRODUCT,
    OPTION,
    COUPON,
    ISSUED,
    ORDER
  }

  private final Map<Kind, Map<Long, Long>> ids = new EnumMap<>(Kind.class);
  private final Map<Kind, Map<Long, Long>> numbers = new EnumMap<>(Kind.class);
  private final Set<Long> limited = new HashSet<>();

  private boolean ignoresVersions;

  public EntityNumbers() {
    for (Kind kind : Kind.values()) {
      ids.put(kind, new HashMap<>());
      numbers.put(kind, new HashMap<>());
    }
  }

  /** Returns the entity number for a store id. Assigns the next number if the id is new. */
  public long register(Kind kind, long id) {
    Map<Long, Long> known = numbers.get(kind);
    known.computeIfAbsent(id, any -> (long) known.size() + 1);
    ids.get(kind).put(known.get(id), id);
    return known.get(id);
  }

  /** Records that an option has a purchase limit. */
  public void markLimited(long option) {
    limited.add(option);
  }

  public boolean isLimited(long option) {
    return limited.contains(option);
  }

  /** Makes {@link #version} always return zero; see {@link ModelState#version}. */
  void ignoreVersions() {
    ignoresVersions = true;
  }

  /** Converts an order's version in the store to its version in the model. */
  public long version(long version) {
    return ignoresVersions ? 0 : version;
  }

  /**
   * Returns the entity number for a store id; the inverse of {@link #id}. An unknown id maps to
   * {@code Long.MAX_VALUE - id}.
   */
  public long number(Kind kind, long id) {
    return numbers.get(kind).getOrDefault(id, Long.MAX_VALUE - id);
  }

  public boolean isKnown(Kind kind, long number) {
    return ids.get(kind).containsKey(number);
  }

  /**
   * Returns the store id for an entity number. For an unknown number, returns a huge id that no
   * store uses.
   */
  public long id(Kind kind, long number) {
    return ids.get(kind).getOrDefault(number, Long.MAX_VALUE - number);
  }
}
