package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MultiOptionShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

/**
 * Tests a deadlock between the engine's own transaction and a transaction of the application. The
 * database aborts one of the two, which must leave no partial order.
 */
class DeadlockTest {
  private static final long STOCK = 100;
  private static final ThreadLocal<Connection> TRANSACTION = new ThreadLocal<>();

  /**
   * Bob's open transaction buys option B. Ada's checkout of A, B and C then locks A and waits for
   * B. When Bob also buys A, the two transactions deadlock.
   */
  @OnEachDatabase
  @Tag("everything")
  void deadlockLeavesNoPartialOrder(DatabaseKind kind) throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(kind, STOCK);
        OrderingStore verificationStore = shop.store();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(shop.joining(TRANSACTION::get))
                .build();
        Connection bobsConnection = shop.pool.getConnection()) {
      bobsConnection.setAutoCommit(false);
      TRANSACTION.set(bobsConnection);
      engine.orders().checkout(cart(shop, 0, 1)).orElseThrow();
      CompletableFuture<Outcome<Order>> ada =
          CompletableFuture.supplyAsync(() -> engine.orders().checkout(cart(shop, 1, 0, 1, 2)));
      RowKeys a = RowKeys.builder().row(Table.PRODUCT_OPTIONS, shop.skus.get(0).value()).build();
      Waits.await("Ada has changed a").until(() -> verificationStore.held(a).size() > 0);
      boolean bobCommitted = tryCheckoutAndCommit(engine, cart(shop, 0, 0), bobsConnection);
      assertThat(ada.get().isAccepted()).isTrue();

      StoreInvariants.assertHolds(verificationStore);
      int bob = bobCommitted ? 1 : 0;
      assertThat(shop.skus)
          .extracting(
              sku ->
                  STOCK
                      - verificationStore
                          .queries()
                          .find(Table.PRODUCT_OPTIONS, sku.value())
                          .stock())
          .as("sold units of a, b, c and d")
          .containsExactly(1L + bob, 1L + bob, 1L, 0L);
    } finally {
      TRANSACTION.remove();
    }
  }

  private static Checkout cart(MultiOptionShopFixture shop, int user, int... skus) {
    Checkout cart = Checkout.by(shop.users.get(user));
    for (int sku : skus) {
      cart = cart.item(shop.skus.get(sku), 1);
    }
    return cart;
  }

  /**
   * Checks out and commits. Rolls back and returns false if the transaction is the deadlock victim.
   */
  private static boolean tryCheckoutAndCommit(
      OrderingEngine engine, Checkout cart, Connection transaction) throws SQLException {
    try {
      engine.orders().checkout(cart).orElseThrow();
      transaction.commit();
      return true;
    } catch (HostTransactionLostException lost) {
      transaction.rollback();
      return false;
    }
  }
}
