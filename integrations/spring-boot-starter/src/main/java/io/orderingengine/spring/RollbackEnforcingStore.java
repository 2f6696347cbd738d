package io.orderingengine.spring;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A decorator for a store that has joined the application's transaction. Forces Spring to roll back
 * after a {@link HostTransactionLostException}, even if the application catches the exception.
 * Otherwise Spring would report a successful commit and run its after-commit callbacks.
 */
final class RollbackEnforcingStore extends ForwardingStore {
  RollbackEnforcingStore(OrderingStore joined) {
    super(joined);
  }

  @Override
  public void abort(HostTransactionLostException lost) {
    super.abort(lost);
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(new CommitVeto(lost));
    }
    // The engine detects a stale snapshot itself, so that exception has not been translated yet.
    throw ConflictTranslatingStore.retryable(lost);
  }

  private record CommitVeto(HostTransactionLostException lost)
      implements TransactionSynchronization {
    @Override
    public void beforeCommit(boolean readOnly) {
      throw new UnexpectedRollbackException("the transaction is lost and cannot commit", lost);
    }
  }
}
