package io.orderingengine.spring.joining;

import static io.orderingengine.spring.joining.Scopes.afterCommit;
import static io.orderingengine.spring.joining.Scopes.afterCompletion;
import static io.orderingengine.spring.joining.Scopes.beforeCommit;
import static io.orderingengine.spring.joining.Scopes.in;

/**
 * What surrounds a call. "Own" is the manager of the engine's database, "other" that of another.
 */
enum Place {
  NO_TRANSACTION,
  IN_OWN,
  BEFORE_COMMIT,
  AFTER_COMMIT,
  AFTER_COMPLETION,
  /** The engine has already used the connection of the finished transaction. */
  AFTER_JOINED_COMMIT,
  AFTER_JOINED_COMPLETION,
  AFTER_ROLLBACK,
  AFTER_ROLLBACK_BY_PARTICIPANT,
  IN_OTHER,
  IN_OTHER_AFTER_QUERY,
  AFTER_COMMIT_OF_OTHER,
  IN_OTHER_IN_OWN,
  IN_OWN_IN_OTHER,
  AFTER_COMMIT_OF_OTHER_IN_OWN,
  AFTER_COMMIT_OF_OWN_IN_OTHER,
  AFTER_COMPLETION_OF_OTHER_IN_OWN,
  AFTER_COMPLETION_OF_OWN_IN_OTHER;

  /** Returns whether a transaction on the engine's database is open. */
  boolean isOpen() {
    return switch (this) {
      case IN_OWN,
          BEFORE_COMMIT,
          IN_OTHER_IN_OWN,
          IN_OWN_IN_OTHER,
          AFTER_COMMIT_OF_OTHER_IN_OWN,
          AFTER_COMPLETION_OF_OTHER_IN_OWN ->
          true;
      default -> false;
    };
  }

  /** Returns whether a transaction on the engine's database has ended, but is still bound. */
  boolean isFinished() {
    return switch (this) {
      case AFTER_COMMIT,
          AFTER_JOINED_COMMIT,
          AFTER_JOINED_COMPLETION,
          AFTER_COMPLETION,
          AFTER_ROLLBACK,
          AFTER_ROLLBACK_BY_PARTICIPANT,
          AFTER_COMMIT_OF_OWN_IN_OTHER,
          AFTER_COMPLETION_OF_OWN_IN_OTHER ->
          true;
      default -> false;
    };
  }

  /** Returns whether a transaction of either manager is open, and can therefore roll back. */
  boolean canRollBack() {
    return isOpen() || name().contains("IN_OTHER");
  }

  /** Runs {@code work} here. If {@code rollsBack}, the open transactions then roll back. */
  void run(Application app, boolean rollsBack, Runnable work) {
    Runnable end = rollsBack ? Scopes::rollBack : () -> {};
    var own = app.manager;
    var other = app.otherManager;
    Runnable query = app::query;
    Runnable scenario =
        switch (this) {
          case NO_TRANSACTION -> work;
          case IN_OWN -> in(own, query, work, end);
          case BEFORE_COMMIT -> in(own, beforeCommit(work), beforeCommit(end));
          case AFTER_COMMIT -> in(own, query, afterCommit(work));
          case AFTER_COMPLETION -> in(own, query, afterCompletion(work));
          case AFTER_JOINED_COMMIT -> in(own, app::readWithEngine, afterCommit(work));
          case AFTER_JOINED_COMPLETION -> in(own, app::readWithEngine, afterCompletion(work));
          case AFTER_ROLLBACK -> in(own, afterCompletion(work), Scopes::rollBack);
          case AFTER_ROLLBACK_BY_PARTICIPANT ->
              in(own, query, afterCompletion(work), in(own, Scopes::rollBack));
          case IN_OTHER -> in(other, work, end);
          case IN_OTHER_AFTER_QUERY -> in(other, query, work, end);
          case AFTER_COMMIT_OF_OTHER -> in(other, afterCommit(work));
          case IN_OTHER_IN_OWN -> in(own, query, in(other, work), end);
          case IN_OWN_IN_OTHER -> in(other, query, in(own, work, end));
          case AFTER_COMMIT_OF_OTHER_IN_OWN -> in(own, in(other, afterCommit(work)), end);
          case AFTER_COMMIT_OF_OWN_IN_OTHER -> in(other, in(own, afterCommit(work)), end);
          case AFTER_COMPLETION_OF_OTHER_IN_OWN -> in(own, in(other, afterCompletion(work)), end);
          case AFTER_COMPLETION_OF_OWN_IN_OTHER -> in(other, in(own, afterCompletion(work)), end);
        };
    Scopes.catchingRollback(scenario);
  }
}
