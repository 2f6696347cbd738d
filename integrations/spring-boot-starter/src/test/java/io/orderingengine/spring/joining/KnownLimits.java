package io.orderingengine.spring.joining;

import io.orderingengine.spring.joining.Cell.Call;
import io.orderingengine.spring.joining.Setup.Manager;
import io.orderingengine.spring.joining.Trial.Verdict;
import java.util.Set;

/**
 * The cells in which a hand-written function does not store the order. The starter and the typed
 * call have none. No limit lets an order survive its rollback, or leak a connection.
 */
final class KnownLimits {
  private KnownLimits() {}

  static Set<Verdict> allowed(Setup setup, Joining joining, Cell cell) {
    if (!joining.isHandWritten() || cell.isInTransaction()) {
      return Set.of(Verdict.RIGHT);
    }
    if (joining != Joining.MANUAL && !setup.autoCommit() && looksLikeOpenTransaction(setup, cell)) {
      return Set.of(Verdict.LOST);
    }
    return joinsRolledBackTransaction(setup, cell)
            || (joining != Joining.MANUAL && connectionIsReleased(setup, cell))
        ? Set.of(Verdict.RIGHT, Verdict.REFUSED)
        : Set.of(Verdict.RIGHT);
  }

  /**
   * The command joins, because a rollback must win. With two bound transactions, a callback could
   * belong to either. With a pool that can enlist, any transaction could be one of JTA.
   */
  private static boolean looksLikeOpenTransaction(Setup setup, Cell cell) {
    boolean isJta = setup.manager() == Manager.JTA;
    return switch (cell.place()) {
      case AFTER_COMMIT_OF_OWN_IN_OTHER -> !isJta || cell.call() == Call.DIRECT;
      case AFTER_COMPLETION_OF_OWN_IN_OTHER -> !isJta;
      case IN_OTHER, IN_OTHER_AFTER_QUERY, AFTER_COMMIT_OF_OTHER -> isJta;
      default -> false;
    };
  }

  private static boolean joinsRolledBackTransaction(Setup setup, Cell cell) {
    return setup.manager() != Manager.JTA
        && cell.place() == Place.AFTER_ROLLBACK_BY_PARTICIPANT
        && cell.call() == Call.REQUIRED;
  }

  /** Spring still returns the connection that Hibernate or JTA has closed. */
  private static boolean connectionIsReleased(Setup setup, Cell cell) {
    boolean isAfterCommit = cell.place() == Place.AFTER_JOINED_COMMIT;
    return switch (setup.manager()) {
      case JPA_RELEASING ->
          isAfterCommit
              || (cell.place() == Place.AFTER_JOINED_COMPLETION && cell.call() == Call.REQUIRED);
      case JTA -> isAfterCommit && cell.call() == Call.DIRECT;
      case JDBC, JPA -> false;
    };
  }
}
