package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.micronaut.data.connection.ConnectionOperations;
import io.micronaut.jdbc.DataSourceResolver;
import io.micronaut.runtime.server.EmbeddedServer;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.transaction.TransactionDefinition;
import io.micronaut.transaction.TransactionOperations;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

@MicronautTest(transactional = false)
class MicronautShopTest extends ShopContract {
  @Inject EmbeddedServer server;
  @Inject DataSourceResolver resolver;
  @Inject TransactionOperations<Connection> transactions;
  @Inject ConnectionOperations<Connection> connections;

  @Override
  <T> T inTransaction(Supplier<T> work) {
    return transactions.execute(TransactionDefinition.DEFAULT, status -> work.get());
  }

  @Override
  void inMarkedTransaction(Runnable work) {
    transactions.execute(
        TransactionDefinition.DEFAULT,
        status -> {
          buy();
          status.setRollbackOnly();
          work.run();
          return null;
        });
  }

  @Override
  int port() {
    return server.getPort();
  }

  @Override
  long openConnections() {
    HikariDataSource pool = (HikariDataSource) resolver.resolve(database);
    return pool.getHikariPoolMXBean().getActiveConnections();
  }

  @Test
  void orderOutsideTransactionIsCommittedByEngine() {
    connections.executeWrite(open -> buy());
    assertSold(1);
  }

  @Test
  void engineCanBeCreatedInsideTransaction() {
    inTransaction(
        () -> {
          try (OrderingEngine second = new Ordering().engine(database, resolver, transactions)) {
            return second.orders().checkout(cart()).orElseThrow();
          }
        });
    assertSold(1);
  }

  @Test
  void storeCannotBeBuiltUnlessItJoinsMicronautTransactions() {
    String reason =
        assertThrows(IllegalStateException.class, () -> JdbiStore.of(database).build())
            .getMessage();
    assertTrue(reason.contains("resolver.resolve(dataSource)"), reason);
  }
}
