package io.orderingengine.simulation;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.simulation.Scheduler.ServerProcess;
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
  private final Faults faults;
  private final PlantedBug bug;
  private final History history;

  /** The rate of each kind of fault, per 1,000 calls. */
  record Faults(int ofReads, int ofCommits, int crashes, int slow) {
    static final Faults NONE = new Faults(0, 0, 0, 0);
  }

  /** The seeded bugs that the simulation must detect. */
  enum PlantedBug {
    NONE,
    /** Some commits are acknowledged, but not written. */
    LOSES_COMMITS,
    /** Idempotency keys are not stored, so a command can run twice. */
    FORGETS_KEYS,
    /** Guards are not checked, so an update can write values computed from a stale row. */
    FORGETS_GUARDS,
    /** A pending refund is written in a separate commit, after the change that caused it. */
    REPAYS_LATER,
    /** Guards are not checked for updates of issued coupons. */
    UNGUARDED_COUPONS,
    /**
     * An order row's count of open payments is not stored, so expiry does not wait for those
     * payments.
     */
    HIDES_OPEN_PAYMENTS
  }

  SimulatedStore(
      OrderingStore store, ServerProcess process, Faults faults, PlantedBug bug, History history) {
    super(store);
    this.process = process;
    this.faults = faults;
    this.bug = bug;
    this.history = history;
  }

  private static boolean isOne(int ofAThousand) {
    return ofAThousand > 0 && Scheduler.random().nextInt(1_000) < ofAThousand;
  }

  /** Yields to other threads, or occasionally sleeps to simulate a slow call. */
  private void pass() {
    if (isOne(faults.slow())) {
      Scheduler.sleep((long) (Scheduler.random().nextDouble() * SLOWEST));
    } else {
      Scheduler.letOthersRun();
    }
  }

  private void crash() {
    if (isOne(faults.crashes())) {
      history.tell("crash");
      process.kill();
      Scheduler.letOthersRun();
    }
  }

  @Override
  public Rows read(RowKeys keys) {
    pass();
    if (isOne(faults.ofReads())) {
      history.tell("a read fails");
      throw new StoreUnavailableException("the connection was lost", new IllegalStateException());
    }
    history.tell("read");
    Rows rows = super.read(keys);
    pass();
    return rows;
  }

  @Override
  public void commit(Changes changes) {
    pass();
    crash();
    if (isOne(faults.ofCommits())) {
      history.tell("a commit fails");
      throw failure(Scheduler.random().nextInt(3));
    }
    if (bug != PlantedBug.LOSES_COMMITS || Scheduler.random().nextInt(10) > 0) {
      super.commit(bent(changes));
    }
    if (bug == PlantedBug.REPAYS_LATER) {
      repay(changes);
    }
    history.tell("commit");
    history.commit(changes);
    crash();
    if (isOne(faults.ofCommits())) {
      history.tell("an answer is lost");
      throw new OutcomeUnknownException("the answer was lost", null);
    }
    pass();
  }

  /**
   * Writes the pending refunds in a second commit. Crashes before that commit at a high rate,
   * because any later command on the order would add the missing refund and hide the bug.
   */
  private void repay(Changes changes) {
    if (faults.crashes() > 0 && !changes.inserts(Table.REPAYMENTS).isEmpty() && isOne(300)) {
      process.kill();
      Scheduler.letOthersRun();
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

  private Changes bent(Changes changes) {
    if (bug == PlantedBug.FORGETS_KEYS) {
      return changes.withoutInserts(Table.COMMAND_KEYS);
    }
    if (bug == PlantedBug.REPAYS_LATER) {
      return changes.withoutInserts(Table.REPAYMENTS);
    }
    if (bug != PlantedBug.FORGETS_GUARDS
        && bug != PlantedBug.UNGUARDED_COUPONS
        && bug != PlantedBug.HIDES_OPEN_PAYMENTS) {
      return changes;
    }
    var bent = Changes.builder();
    changes.inserted().forEach(table -> insert(table, changes, bent));
    changes.updated().forEach(table -> update(table, changes, bent));
    changes.deleted().forEach(table -> delete(table, changes, bent));
    return bent.build();
  }

  private static <R> void insert(Table<R> table, Changes changes, Changes.Builder bent) {
    changes.inserts(table).forEach(row -> bent.insert(table, row));
  }

  private static <R> void delete(Table<R> table, Changes changes, Changes.Builder bent) {
    changes.deletes(table).forEach(row -> bent.delete(table, row));
  }

  private <R extends Row> void update(Table<R> table, Changes changes, Changes.Builder bent) {
    for (Update<R> update : changes.updates(table)) {
      R present = store().queries().find(table, update.before().id());
      boolean isUnguarded =
          bug == PlantedBug.FORGETS_GUARDS
              || (bug == PlantedBug.UNGUARDED_COUPONS && table.equals(Table.ISSUED_COUPONS));
      R before = isUnguarded && present != null ? present : update.before();
      bent.update(table, before, written(table, update.after()));
    }
  }

  private <R> R written(Table<R> table, R row) {
    return bug != PlantedBug.HIDES_OPEN_PAYMENTS
        ? row
        : table.row(
            table.columns().stream()
                .map(column -> column.name().equals("open_payments") ? null : column.get(row))
                .toArray());
  }

  @Override
  public long reserveIds(int count) {
    pass();
    return super.reserveIds(count);
  }
}
