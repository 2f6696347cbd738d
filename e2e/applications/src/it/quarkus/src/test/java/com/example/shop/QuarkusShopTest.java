package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.agroal.api.AgroalDataSource;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.JdbiStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

@QuarkusTest
class QuarkusShopTest extends ShopContract {
  @Inject AgroalDataSource pool;
  @Inject TransactionSynchronizationRegistry registry;

  @ConfigProperty(name = "quarkus.http.test-port")
  int port;

  @Override
  <T> T inTransaction(Supplier<T> work) {
    return QuarkusTransaction.requiringNew().call(work::get);
  }

  @Override
  void inMarkedTransaction(Runnable work) {
    QuarkusTransaction.begin();
    buy();
    QuarkusTransaction.setRollbackOnly();
    work.run();
    QuarkusTransaction.rollback();
  }

  @Override
  int port() {
    return port;
  }

  @Override
  long openConnections() {
    return pool.getMetrics().activeCount();
  }

  @Test
  void orderInTimedOutTransactionIsNotCommitted() {
    QuarkusTransaction.begin(QuarkusTransaction.beginOptions().timeout(1));
    buy();
    while (registry.getTransactionStatus() != Status.STATUS_ROLLEDBACK) {
      Thread.onSpinWait();
    }
    assertThrows(HostTransactionLostException.class, this::buy);
    QuarkusTransaction.rollback();
    assertSold(0);
  }

  @Test
  void storeThatDoesNotJoinTransactionsIsRefused() {
    var refusal = assertThrows(IllegalStateException.class, () -> JdbiStore.of(database).build());
    assertTrue(refusal.getMessage().contains("joiningJta"), refusal::getMessage);
    JdbiStore.of(database).allowSeparateCommits(true).build().close();
  }
}
