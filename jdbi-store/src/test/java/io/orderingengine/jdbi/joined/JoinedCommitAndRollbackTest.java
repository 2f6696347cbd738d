package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.orderingengine.jdbi.fixture.ApplicationNotesTable;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Outcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a command joins the application's transaction with each {@link TransactionFramework}.
 */
class JoinedCommitAndRollbackTest {
  private TestDatabase database;
  private OrderingStore verificationStore;
  private MugShopFixture shop;
  private TransactionFramework.Transactions transactions;
  private MugShopFixture joined;

  static Stream<Arguments> frameworks() {
    return DatabaseKind.present()
        .flatMap(
            database ->
                Arrays.stream(TransactionFramework.values())
                    .map(framework -> arguments(database, framework)));
  }

  private void open(DatabaseKind kind, TransactionFramework framework) throws SQLException {
    database = kind.take();
    verificationStore = database.open();
    shop = new MugShopFixture(verificationStore, Duration.ofSeconds(10));
    ApplicationNotesTable.create(database);
    transactions = framework.over(database.dataSource());
    joined = shop.restartedWith(transactions.joining().tablePrefix(database.prefix()).build());
  }

  @AfterEach
  void close() throws SQLException {
    joined.close();
    shop.close();
    ApplicationNotesTable.drop(database);
    database.close();
  }

  /** Thrown by the application to roll back its transaction. */
  private static final class RollbackRequest extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void orderAndApplicationRowAreStoredOnCommit(DatabaseKind kind, TransactionFramework framework)
      throws SQLException {
    open(kind, framework);
    Order order =
        transactions.run(
            connection -> {
              ApplicationNotesTable.write(connection, database, 1);
              return joined.buy("key").orElseThrow();
            });
    assertThat(shop.engine.orders().find(order.id())).contains(order);
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L);
    shop.assertSold(verificationStore, 1);
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void ordersAndApplicationRowsAreDiscardedOnRollback(
      DatabaseKind kind, TransactionFramework framework) throws SQLException {
    open(kind, framework);
    assertThatThrownBy(
            () ->
                transactions.run(
                    connection -> {
                      ApplicationNotesTable.write(connection, database, 1);
                      joined.buy("key").orElseThrow();
                      ApplicationNotesTable.write(connection, database, 2);
                      joined.buy().orElseThrow();
                      throw new RollbackRequest();
                    }))
        .isInstanceOf(RollbackRequest.class);
    assertThat(shop.engine.orders().forUser(shop.user).findByKey("key")).isEmpty();
    assertThat(ApplicationNotesTable.in(database)).isEmpty();
    shop.assertSold(verificationStore, 0);
    shop.assertSells();
  }

  @ParameterizedTest
  @MethodSource("frameworks")
  void rejectionLeavesTransactionUsable(DatabaseKind kind, TransactionFramework framework)
      throws SQLException {
    open(kind, framework);
    Outcome<Order> outcome =
        transactions.run(
            connection -> {
              ApplicationNotesTable.write(connection, database, 1);
              assertThat(joined.buyTooMany().isAccepted()).isFalse();
              ApplicationNotesTable.write(connection, database, 2);
              return joined.buy();
            });
    assertThat(outcome.isAccepted()).isTrue();
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L, 2L);
    shop.assertSold(verificationStore, 1);
  }

  /** Other connections see the order only after the application has committed. */
  @ParameterizedTest
  @MethodSource("frameworks")
  void uncommittedOrderIsVisibleOnlyInItsTransaction(
      DatabaseKind kind, TransactionFramework framework) throws SQLException {
    open(kind, framework);
    transactions.run(
        connection -> {
          Order order = joined.buy("key").orElseThrow();
          assertThat(joined.engine.orders().find(order.id())).contains(order);
          assertThat(joined.buy("key").orElseThrow()).isEqualTo(order);
          assertThat(shop.engine.orders().find(order.id())).isEmpty();
          return order;
        });
    shop.assertSold(verificationStore, 1);
  }
}
