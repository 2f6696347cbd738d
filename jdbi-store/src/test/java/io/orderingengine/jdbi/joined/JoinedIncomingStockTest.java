package io.orderingengine.jdbi.joined;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ConflictingCount;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;

/** Tests incoming units in an application's transaction whose snapshot is older than they are. */
@Tag("everything")
class JoinedIncomingStockTest {
  @OnEachDatabase
  void arrivalReplacesUnitsThatWereAnnouncedAfterTheSnapshot(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog mine = shop.engine.catalog();
      Catalog other = shop.otherProcess.catalog();
      for (String before : List.of("nothing", "a count", "a delivery")) {
        for (String arrival : List.of("booked", "counted", "booked after a new price")) {
          if (arrival.endsWith("price") && !before.equals("a delivery")) {
            continue; // InnoDB cannot tell that a first row is missing, so the arrival comes first
          }
          ProductOptionId lp = shop.option(1).id();
          if (before.equals("a count")) {
            other.setStockOnHand(lp, 0).orElseThrow();
          } else if (before.equals("a delivery")) {
            other.adjustIncoming(lp, 1, "earlier " + lp).orElseThrow();
            other.adjustStock(lp, 1).orElseThrow();
          }
          long onHand = other.stockLevel(lp).orElseThrow().onHand() + 5;

          shop.inTransaction(
              () -> {
                assertThat(mine.findOption(lp)).isPresent();
                other.adjustIncoming(lp, 5, "po " + lp).orElseThrow();
                if (arrival.endsWith("price")) {
                  mine.changePrice(lp, Money.of(99)).orElseThrow();
                }
                return arrival.equals("counted")
                    ? mine.setStockOnHand(lp, onHand).orElseThrow()
                    : mine.adjustStock(lp, 5).orElseThrow();
              });

          assertThat(other.stockLevel(lp))
              .as("%s, after %s", arrival, before)
              .contains(new StockLevel(lp, onHand, 0, onHand, 0));
        }
      }
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void discardMustBeRepeatedIfACountIsNewerThanTheSnapshot(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog other = shop.otherProcess.catalog();
      ProductOptionId lp = shop.option(1).id();
      other.adjustIncoming(lp, 2, "po").orElseThrow();
      Supplier<Order> discard = discardOfTwoUnits(shop, lp);

      assertThatThrownBy(() -> shop.after(() -> other.setStockOnHand(lp, 2).orElseThrow(), discard))
          .isInstanceOf(HostTransactionLostException.class)
          .hasMessageContaining("stock count");
      shop.inTransaction(discard);

      assertThat(other.stockLevel(lp)).contains(new StockLevel(lp, 0, 0, 1, 0));
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void discardWithoutIncomingUnitsSucceedsAfterANewerCount(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog other = shop.otherProcess.catalog();
      ProductOptionId lp = shop.option(2).id();
      Supplier<Order> discard = discardOfTwoUnits(shop, lp);

      shop.after(() -> other.setStockOnHand(lp, 5).orElseThrow(), discard);

      assertThat(other.stockLevel(lp)).contains(new StockLevel(lp, 3, 0, 3, 0));
    }
  }

  @OnEachDatabase
  void restockingRefundAndExchangeSucceedAfterANewerCount(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog other = shop.otherProcess.catalog();
      Orders orders = shop.engine.orders();
      ProductOptionId lp = shop.option(1).id();
      ProductOptionId cd = shop.option(1).id();
      other.adjustIncoming(lp, 2, "po").orElseThrow();
      OrderId order =
          shop.otherProcess
              .orders()
              .checkout(Checkout.by(shop.user(999)).item(lp, 3))
              .orElseThrow()
              .id();
      ReturnedItem unit = ReturnedItem.toStock(lp, 1);

      shop.after(
          () -> other.setStockOnHand(lp, 2).orElseThrow(),
          () -> orders.grantRefund(order, NewRefund.empty().item(unit), newKey()).orElseThrow());
      shop.after(
          () -> other.setStockOnHand(lp, 3).orElseThrow(),
          () -> orders.exchange(order, unit, cd, "other").orElseThrow());

      assertThat(other.stockLevel(lp)).contains(new StockLevel(lp, 3, 1, 2, 0));
    }
  }

  @OnEachDatabase
  void bothFiguresAreSetOnceBehindANewerAnnouncement(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog other = shop.otherProcess.catalog();
      ProductOptionId lp = shop.option(1).id();

      shop.after(
          () -> other.setStockLevel(lp, 1, 500, null).orElseThrow(),
          () -> shop.engine.catalog().setStockLevel(lp, 1, 500, null).orElseThrow());

      assertThat(other.stockLevel(lp)).contains(new StockLevel(lp, 1, 0, 501, 0));
    }
  }

  @OnEachDatabase
  void fileIsComparedWithOneThatCameAfterTheSnapshot(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Catalog mine = shop.engine.catalog();
      Catalog other = shop.otherProcess.catalog();
      ProductOption lp = shop.option(1);
      Instant first = lp.createdAt().plusMillis(1);
      Instant second = first.plusMillis(1);

      Outcome<?> correction =
          shop.after(
              () -> other.setStockLevel(lp.id(), 10, 5, first).orElseThrow(),
              () -> mine.setStockLevel(lp.id(), 4, 5, first));
      Outcome<?> duplicate =
          shop.after(
              () -> {
                other.setStockLevel(lp.id(), 4, 5, second).orElseThrow();
                other.adjustIncoming(lp.id(), -1, "fewer").orElseThrow();
              },
              () -> mine.setStockLevel(lp.id(), 4, 5, second));

      assertThat(correction.rejection()).contains(new ConflictingCount(lp.id(), first));
      assertThat(duplicate.wasReplayed()).isTrue();
    }
  }

  @OnEachDatabase
  void withdrawalLocksNoOrders(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId lp = shop.option(1).id();
      shop.otherProcess.catalog().adjustIncoming(lp, 9, "po").orElseThrow();
      Orders others = shop.otherProcess.orders();
      Order order = others.checkout(Checkout.by(shop.user(999)).item(lp, 2)).orElseThrow();

      shop.inTransaction(
          () -> {
            shop.engine.catalog().adjustIncoming(lp, -3, "fewer").orElseThrow();
            return assertThat(
                    shop.concurrently(
                        () -> others.changeMetadata(order.id(), Map.of("a", "b")).orElseThrow()))
                .succeedsWithin(Duration.ofSeconds(20));
          });
    }
  }

  /** Sells two units, and returns a call that cancels their order without restocking. */
  private static Supplier<Order> discardOfTwoUnits(
      TransactionalShopFixture shop, ProductOptionId option) {
    Checkout cart = Checkout.by(shop.user(999)).item(option, 2);
    Order order = shop.otherProcess.orders().checkout(cart).orElseThrow();
    return () -> shop.engine.orders().withoutRestocking().cancel(order.id()).orElseThrow();
  }

  @OnEachDatabase
  void transactionSeesThatItsOwnOrderWaits(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId lp = shop.option(1).id();
      Checkout cart = Checkout.by(shop.user(999)).item(lp, 3);

      Map<ProductOptionId, Long> waiting =
          shop.inTransaction(
              () -> {
                shop.engine.catalog().adjustIncoming(lp, 5, "po").orElseThrow();
                Orders orders = shop.engine.orders();
                return orders.waitingUnits(orders.place(cart).orElseThrow().id());
              });

      assertThat(waiting).isEqualTo(Map.of(lp, 2L));
    }
  }
}
