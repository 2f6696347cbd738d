package io.orderingengine.internal.engine.execution;

import io.orderingengine.spi.OrderingStore;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Allocates ids from blocks that are reserved in the store, so that most commands need no round
 * trip for their ids. When a block is used up, several threads may each reserve a new block, so
 * that no thread waits for another thread's connection. Thread-safe.
 */
public final class IdAllocator {
  /**
   * The random first half of each {@link #key}. It keeps keys unique when ids repeat, as in another
   * shop or after a backup is restored.
   */
  private final long keyPrefix = UUID.randomUUID().getMostSignificantBits();

  private final AtomicReference<Block> current = new AtomicReference<>(new Block(0, 0, 0));

  /** The unused ids from {@code next} (inclusive) to {@code end} (exclusive). */
  private static final class Block {
    final AtomicLong next;
    final long end;

    /** The first id of the blocks that this allocator has reserved without a gap up to this one. */
    final long ownedFrom;

    Block(long first, int size, long ownedFrom) {
      this.ownedFrom = ownedFrom;
      next = new AtomicLong(first);
      end = first + size;
    }
  }

  /** Returns a globally unique key for a row, formatted as a UUID, for use in other systems. */
  String key(long id) {
    return new UUID(keyPrefix, id).toString();
  }

  /** Returns false for the ids of other engines, and for own ids that are older than theirs. */
  boolean hasIssued(long id) {
    Block block = Objects.requireNonNull(current.get());
    return id >= block.ownedFrom && id < block.end;
  }

  /**
   * Allocates {@code count} consecutive ids, and returns the first. The ids that one thread
   * receives are ascending, provided that the store reserves ascending blocks.
   *
   * @param store the store in which a new block is reserved if too few ids are left
   */
  public long allocate(int count, OrderingStore store) {
    for (; ; ) {
      Block block = Objects.requireNonNull(current.get());
      long first = block.next.getAndAdd(count);
      if (first + count <= block.end) {
        return first;
      }
      if (current.get() == block) {
        long start = store.reserveIds(OrderingStore.MAX_IDS);
        long ownedFrom = start == block.end ? block.ownedFrom : start;
        var fresh = new Block(start, OrderingStore.MAX_IDS, ownedFrom);
        current.compareAndSet(block, fresh);
      }
    }
  }
}
