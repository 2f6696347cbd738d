package io.orderingengine.spring.joining;

import static io.orderingengine.spring.joining.Scopes.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spring.joining.Cell.Call;
import io.orderingengine.spring.joining.Cell.Ending;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs one cell, and judges it by the orders that a second connection sees. */
final class Trial {
  enum Verdict {
    /** The order was accepted, and is stored unless its own transaction rolled back. */
    RIGHT,
    /** The call threw, and nothing is stored. */
    FAILED,
    STORED_BUT_THREW,
    LOST,
    SURVIVED_ROLLBACK
  }

  record Result(Verdict verdict, int leaks, List<RuntimeException> failures) {}

  private final Application app;
  private final Cell cell;
  private final List<RuntimeException> failures = new ArrayList<>();
  private boolean isAccepted;

  private Trial(Application app, Cell cell) {
    this.app = app;
    this.cell = cell;
  }

  static Result run(Application app, Cell cell) throws SQLException {
    var trial = new Trial(app, cell);
    long before = app.database.committedOrders();
    trial.recordingFailure(
        () -> cell.place().run(app, cell.ending() == Ending.PLACE_ROLLS_BACK, trial::call));
    long stored = app.database.committedOrders() - before;
    assertThat(stored).isBetween(0L, 1L);
    int leaks = app.database.pool.closeLeaks(Thread.currentThread()::equals);
    for (Object key : List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())) {
      leaks += TransactionSynchronizationManager.unbindResourceIfPossible(key) == null ? 0 : 1;
    }
    return new Result(trial.verdict(stored == 1), leaks, trial.failures);
  }

  /** Records its own failure, because Spring only logs those of after-completion callbacks. */
  private void call() {
    recordingFailure(
        cell.call() == Call.DIRECT
            ? this::command
            : in(app.manager, Propagation.valueOf(cell.call().name()), this::command));
  }

  private void command() {
    if (app.joining == Joining.MANUAL) {
      app.checkoutManually(cell);
    } else {
      app.checkout();
    }
    isAccepted = true;
    if (cell.ending() == Ending.CALL_ROLLS_BACK) {
      Scopes.rollBack();
    }
  }

  private void recordingFailure(Runnable work) {
    try {
      Scopes.catchingRollback(work);
    } catch (RuntimeException e) {
      boolean participantRolledBack = cell.joinsPlace() && cell.ending() == Ending.CALL_ROLLS_BACK;
      if (!(participantRolledBack && e instanceof UnexpectedRollbackException)) {
        failures.add(e);
      }
    }
  }

  private Verdict verdict(boolean isStored) {
    boolean isUndone = cell.isUndone(app.joining);
    if (isStored && isUndone) {
      return Verdict.SURVIVED_ROLLBACK;
    }
    if (failures.isEmpty()) {
      assertThat(isAccepted).as("the command of %s ran", cell).isTrue();
      return isStored || isUndone ? Verdict.RIGHT : Verdict.LOST;
    }
    return isStored ? Verdict.STORED_BUT_THREW : Verdict.FAILED;
  }
}
