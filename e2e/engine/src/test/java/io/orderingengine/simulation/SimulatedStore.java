package io.orderingengine.simulation;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.simulation.DeterministicScheduler.ServerProcess;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Duration;

/**
 * One process's view of the shared store, with injected faults. Other threads run between its
 * calls, reads can be stale when they return, and calls can fail, stall or crash the process.
 */
final class SimulatedStore extends ForwardingStore {
  private static final long SLOWEST = Duration.ofSeconds(2).toNanos();

  private final ServerProcess process;
  private final FaultRates faults;
  private final SeededBug bug;
  private final SimulationLog history;

  /** The rate of each kind of fault, per 1,000 calls. */
  record FaultRates(int ofReads, int ofCommits, int crashes, int slow) {
    static final FaultRates NONE = new FaultRates(0, 0, 0, 0);
  }

  /** The seeded bugs that the simulation must detect. */
  enum SeededBug {
    NONE,
    /** Some commits are acknowledged, but not written. */
    LOSES_COMMITS,
    /** Idempotency keys are not stored, so a command can run twice. */
    FORGETS_KEYS,
    /** Optimistic checks are skipped, so an update can write values computed from a stale row. */
    IGNORES_GUARDS,
    /** A pending refund is written in a separate commit, after the change that caused it. */
    WRITES_REFUNDS_LATER,
    /** Optimistic checks are skipped for updates of issued coupons. */
    UNGUARDED_COUPONS,
    /**
     * The number of open payments is not stored in the order row, so an order can expire while its
     * payments are still open.
     */
    HIDES_OPEN_PAYMENTS
  }

  SimulatedStore(
      OrderingStore store,
      ServerProcess process,
      FaultRates faults,
      SeededBug bug,
      SimulationLog history) {
    super(store);
    this.process = process;
    this.faults = faults;
    this.bug = bug;
    this.history = history;
  }

  private static boolean happens(int perThousand) {
    return perThousand > 0 && DeterministicScheduler.random().nextInt(1_000) < perThousand;
  }

  /** Yields to other threads, or occasionally sleeps to simulate a slow call. */
  private void yieldOrStall() {
    if (happens(faults.slow())) {
      DeterministicScheduler.sleep((long) (DeterministicScheduler.random().nextDouble() * SLOWEST));
    } else {
      DeterministicScheduler.letOthersRun();
    }
  }

  private void maybeCrash() {
    if (happens(faults.crashes())) {
      history.log("crash");
      process.kill();
      DeterministicScheduler.letOthersRun();
    }
  }

  @Override
  public Rows read(RowKeys keys) {
    yieldOrStall();
    if (happens(faults.ofReads())) {
      history.log("a read fails");
      throw new StoreUnavailableException("the connection was lost", new IllegalStateException());
    }
    history.log("read");
    Rows rows = super.read(keys);
    yieldOrStall();
    return rows;
  }

  @Override
  public void commit(Changes changes) {
    yieldOrStall();
    maybeCrash();
    if (happens(faults.ofCommits())) {
      history.log("a commit fails");
      throw failure(DeterministicScheduler.random().nextInt(3));
    }
    if (bug != SeededBug.LOSES_COMMITS || DeterministicScheduler.random().nextInt(10) > 0) {
      super.commit(withSeededBug(changes));
    }
    if (bug == SeededBug.WRITES_REFUNDS_LATER) {
      commitRefundsSeparately(changes);
    }
    history.log("commit");
    history.commit(changes);
    maybeCrash();
    if (happens(faults.ofCommits())) {
      history.log("an answer is lost");
      throw new OutcomeUnknownException("the answer was lost", null);
    }
    yieldOrStall();
  }

  /**
   * Simulates a bug that writes the pending refunds in a second commit, and often crashes the
   * process before that commit. The crashes must be frequent, because any later command on the
   * order adds the missing refund and hides the bug.
   */
  private void commitRefundsSeparately(Changes changes) {
    if (faults.crashes() > 0 && !changes.inserts(Table.REPAYMENTS).isEmpty() && happens(300)) {
      process.kill();
      DeterministicScheduler.letOthersRun();
    }
    Changes.Builder later = Changes.builder();
    changes.inserts(Table.REPAYMENTS).forEach(row -> later.insert(Table.REPAYMENTS, row));
    super.commit(later.build());
  }

  private static StoreException failure(int kind) {
    return switch (kind) {
      case 0 -> new StoreConflictException("a deadlock");
      case 1 -> new StoreTimeoutException("a lock was not free in time", null);
      default -> new StoreUnavailableException("the server went away", new IllegalStateException());
    };
  }

  private Changes withSeededBug(Changes changes) {
    if (bug == SeededBug.FORGETS_KEYS) {
      return changes.withoutInserts(Table.COMMAND_KEYS);
    }
    if (bug == SeededBug.WRITES_REFUNDS_LATER) {
      return changes.withoutInserts(Table.REPAYMENTS);
    }
    if (bug != SeededBug.IGNORES_GUARDS
        && bug != SeededBug.UNGUARDED_COUPONS
        && bug != SeededBug.HIDES_OPEN_PAYMENTS) {
      return changes;
    }
    var mutated = Changes.builder();
    changes.inserted().forEach(table -> insert(table, changes, mutated));
    changes.updated().forEach(table -> update(table, changes, mutated));
    changes.deleted().forEach(table -> delete(table, changes, mutated));
    return mutated.build();
  }

  private static <R> void insert(Table<R> table, Changes changes, Changes.Builder mutated) {
    changes.inserts(table).forEach(row -> mutated.insert(table, row));
  }

  private static <R> void delete(Table<R> table, Changes changes, Changes.Builder mutated) {
    changes.deletes(table).forEach(row -> mutated.delete(table, row));
  }

  private <R extends Row> void update(Table<R> table, Changes changes, Changes.Builder mutated) {
    for (Update<R> update : changes.updates(table)) {
      R current = store().queries().find(table, update.before().id());
      boolean isUnguarded =
          bug == SeededBug.IGNORES_GUARDS
              || (bug == SeededBug.UNGUARDED_COUPONS && table.equals(Table.ISSUED_COUPONS));
      R before = isUnguarded && current != null ? current : update.before();
      mutated.update(table, before, written(table, update.after()));
    }
  }

  private <R> R written(Table<R> table, R row) {
    return bug != SeededBug.HIDES_OPEN_PAYMENTS
        ? row
        : table.row(
            table.columns().stream()
                .map(column -> column.name().equals("open_payments") ? null : column.get(row))
                .toArray());
  }

  @Override
  public long reserveIds(int count) {
    yieldOrStall();
    return super.reserveIds(count);
  }
}
