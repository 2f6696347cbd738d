package io.orderingengine.jdbi.transaction;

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

/** A command joins the host's transaction, however the host manages its transactions. */
class JoinedCommitAndRollbackTest {
  private TestDatabase database;
  private OrderingStore books;
  private MugShopFixture shop;
  private TransactionFramework.Transactions host;
  private MugShopFixture joined;

  static Stream<Arguments> hosts() {
    return DatabaseKind.present()
        .flatMap(
            database ->
                Arrays.stream(TransactionFramework.values())
                    .map(host -> arguments(database, host)));
  }

  private void open(DatabaseKind kind, TransactionFramework by) throws SQLException {
    database = kind.take();
    books = database.open();
    shop = new MugShopFixture(books, Duration.ofSeconds(10));
    ApplicationNotesTable.create(database);
    host = by.over(database.dataSource());
    joined = shop.startedAnew(host.joining().tablePrefix(database.prefix()).build());
  }

  @AfterEach
  void close() throws SQLException {
    joined.close();
    shop.close();
    ApplicationNotesTable.drop(database);
    database.close();
  }

  /** Thrown by the host to roll back its transaction. */
  private static final class ChangedItsMind extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @ParameterizedTest
  @MethodSource("hosts")
  void aCommitKeepsTheOrderAndTheHostsRow(DatabaseKind kind, TransactionFramework by)
      throws SQLException {
    open(kind, by);
    Order order =
        host.run(
            connection -> {
              ApplicationNotesTable.write(connection, database, 1);
              return joined.buy("key").orElseThrow();
            });
    assertThat(shop.engine.orders().find(order.id())).contains(order);
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L);
    shop.assertSold(books, 1);
  }

  @ParameterizedTest
  @MethodSource("hosts")
  void aRollbackLeavesNothing(DatabaseKind kind, TransactionFramework by) throws SQLException {
    open(kind, by);
    assertThatThrownBy(
            () ->
                host.run(
                    connection -> {
                      ApplicationNotesTable.write(connection, database, 1);
                      joined.buy("key").orElseThrow();
                      ApplicationNotesTable.write(connection, database, 2);
                      joined.buy().orElseThrow();
                      throw new ChangedItsMind();
                    }))
        .isInstanceOf(ChangedItsMind.class);
    assertThat(shop.engine.orders().forUser(shop.user).findByKey("key")).isEmpty();
    assertThat(ApplicationNotesTable.in(database)).isEmpty();
    shop.assertSold(books, 0);
    shop.assertSells();
  }

  @ParameterizedTest
  @MethodSource("hosts")
  void aRejectionLeavesTheTransactionUsable(DatabaseKind kind, TransactionFramework by)
      throws SQLException {
    open(kind, by);
    Outcome<Order> outcome =
        host.run(
            connection -> {
              ApplicationNotesTable.write(connection, database, 1);
              assertThat(joined.buyTooMany().isAccepted()).isFalse();
              ApplicationNotesTable.write(connection, database, 2);
              return joined.buy();
            });
    assertThat(outcome.isAccepted()).isTrue();
    assertThat(ApplicationNotesTable.in(database)).containsExactly(1L, 2L);
    shop.assertSold(books, 1);
  }

  /** Others see it when the host has committed. */
  @ParameterizedTest
  @MethodSource("hosts")
  void theTransactionSeesWhatItDid(DatabaseKind kind, TransactionFramework by) throws SQLException {
    open(kind, by);
    host.run(
        connection -> {
          Order order = joined.buy("key").orElseThrow();
          assertThat(joined.engine.orders().find(order.id())).contains(order);
          assertThat(joined.buy("key").orElseThrow()).isEqualTo(order);
          assertThat(shop.engine.orders().find(order.id())).isEmpty();
          return order;
        });
    shop.assertSold(books, 1);
  }
}
