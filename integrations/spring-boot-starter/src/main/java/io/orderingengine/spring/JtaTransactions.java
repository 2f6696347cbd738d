package io.orderingengine.spring;

import io.orderingengine.jdbi.HostConnection;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.jta.UserTransactionAdapter;
import org.springframework.transaction.support.TransactionTemplate;

/** Lets the starter's store join JTA transactions. Loaded only if the application has JTA. */
record JtaTransactions(UserTransaction transaction) {
  /**
   * Joins the manager's transactions if the builder's data source enlists in them, and otherwise
   * {@code local}.
   */
  static JdbiStoreBuilder join(
      JdbiStoreBuilder builder, JtaTransactionManager manager, HostConnection local) {
    var provider = manager.getTransactionManager();
    UserTransaction transaction =
        provider == null ? manager.getUserTransaction() : new UserTransactionAdapter(provider);
    if (transaction == null) {
      return builder.joining(local);
    }
    var jta = new JtaTransactions(transaction);
    return enlists(builder.joiningJta(jta::status, jta::setRollbackOnly), manager)
        ? builder
        : builder.joining(local);
  }

  private static boolean enlists(JdbiStoreBuilder builder, JtaTransactionManager manager) {
    try (JdbiStore store = builder.build()) {
      return Boolean.TRUE.equals(
          new TransactionTemplate(manager).execute(status -> store.joined() != null));
    } catch (IllegalStateException notEnlisted) {
      return false; // TransactionJoinCheck stops the startup
    }
  }

  private int status() {
    try {
      return transaction.getStatus();
    } catch (SystemException e) {
      throw new TransactionSystemException("cannot read the JTA transaction's status", e);
    }
  }

  private void setRollbackOnly() {
    try {
      transaction.setRollbackOnly();
    } catch (SystemException e) {
      throw new TransactionSystemException("cannot mark the JTA transaction for rollback", e);
    }
  }
}
