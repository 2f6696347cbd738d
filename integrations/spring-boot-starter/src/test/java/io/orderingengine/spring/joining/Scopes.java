package io.orderingengine.spring.joining;

import java.util.List;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Composes Spring's transaction scopes and callbacks. */
final class Scopes {
  private Scopes() {}

  private static final class Rollback extends RuntimeException {
    private static final long serialVersionUID = 1;

    Rollback() {
      super("the test rolls back", null, false, false);
    }
  }

  /** Rolls back every scope up to the nearest {@link #catchingRollback}. */
  @SuppressWarnings("DoNotCallSuggester") // throwing is its purpose
  static void rollBack() {
    throw new Rollback();
  }

  static void catchingRollback(Runnable work) {
    try {
      work.run();
    } catch (Rollback expected) {
      // The scopes have rolled back.
    }
  }

  static Runnable in(PlatformTransactionManager manager, Runnable... steps) {
    return in(manager, Propagation.REQUIRED, steps);
  }

  static Runnable in(
      PlatformTransactionManager manager, Propagation propagation, Runnable... steps) {
    var template = new TransactionTemplate(manager);
    template.setPropagationBehavior(propagation.value());
    return () -> template.executeWithoutResult(status -> List.of(steps).forEach(Runnable::run));
  }

  static Runnable beforeCommit(Runnable work) {
    return registering(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            work.run();
          }
        });
  }

  static Runnable afterCommit(Runnable work) {
    return registering(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            work.run();
          }
        });
  }

  /** Runs {@code work} where Spring runs a {@code @TransactionalEventListener}. */
  static Runnable afterCompletion(Runnable work) {
    return registering(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            work.run();
          }
        });
  }

  private static Runnable registering(TransactionSynchronization callback) {
    return () -> TransactionSynchronizationManager.registerSynchronization(callback);
  }
}
