package io.orderingengine.spring;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Marks each transaction as one beside which commands may commit. The mark carries {@code
 * ordering-engine.allow-separate-commits} to the stores that the application has built itself,
 * which recognize it by this class's name.
 */
enum SeparateCommits implements TransactionExecutionListener, TransactionSynchronization {
  ALLOWED;

  /** Replaces the manager's listeners, because the application's collection may be immutable. */
  void listenTo(ConfigurableTransactionManager manager) {
    var listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
    listeners.add(this);
    manager.setTransactionExecutionListeners(new ArrayList<>(listeners));
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null && TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(this);
    }
  }
}
