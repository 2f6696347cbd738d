package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Tests bulk jobs in a transaction whose snapshot is older than another process's changes. */
@Tag("everything")
class JoinedBulkTest {
  private final List<String> results = new ArrayList<>();

  private void note(Object item, Outcome<?> outcome) {
    results.add(outcome.fold(value -> "ok", Rejection::code));
  }

  @OnEachDatabase({POSTGRESQL, MYSQL})
  void rollbackUndoesAllBatches(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      assertThatIllegalStateException()
          .isThrownBy(
              () ->
                  shop.inTransaction(
                      () -> {
                        shop.engine.inBulk(
                            IntStream.range(0, 600).boxed().toList(),
                            (bulk, i) -> bulk.registerUser(NewUser.named("Ada"), "user-" + i),
                            this::note);
                        throw new IllegalStateException("the application has failed");
                      }));

      assertThat(results).hasSize(600).containsOnly("ok");
      assertThat(shop.rows(Table.USERS)).isEmpty();
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void rejectionBesideAnAcceptedItemIsNotStale(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      CouponId coupon = shop.coupon(1);
      List<UserId> users = List.of(shop.user(0), shop.user(0), shop.user(0));

      shop.after(
          () -> shop.otherProcess.coupons().addQuantity(coupon, 1).orElseThrow(),
          () -> {
            shop.engine.inBulk(
                users, (bulk, user) -> bulk.issueCoupon(coupon, user, "k"), this::note);
            return results;
          });

      assertThat(results).containsExactly("ok", "ok", "COUPON_SOLD_OUT");
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void statementFindsAnOrderThatIsNewerThanTheSnapshot(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Checkout cart = Checkout.by(shop.user(0)).item(shop.option(9).id(), 1);
      List<OrderId> orders = new ArrayList<>();
      Runnable place = () -> orders.add(shop.otherProcess.orders().place(cart).orElseThrow().id());
      place.run();
      orders.add(OrderId.of(987_654));

      try {
        shop.after(
            place,
            () -> {
              shop.engine.inBulk(
                  orders,
                  (bulk, id) -> bulk.recordTransfer(id, "line-" + id, Money.of(100)),
                  this::note);
              return results;
            });
      } catch (HostTransactionLostException likeASingleCall) {
        results.add("retry");
      }

      assertThat(results).containsExactly("ok", "ORDER_NOT_FOUND", "retry");
    }
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void parcelsOfOrdersThatOthersHaveChangedShipOnlyInANewTransaction(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Checkout cart = Checkout.by(shop.user(900)).item(shop.option(9).id(), 1);
      Orders other = shop.otherProcess.orders();
      List<OrderId> orders =
          Stream.generate(() -> other.checkout(cart).orElseThrow().id()).limit(4).toList();
      other.hold(orders.get(0), "review").orElseThrow();

      Runnable changes =
          () -> {
            other.releaseHold(orders.get(0), "review").orElseThrow();
            other.hold(orders.get(1), "review").orElseThrow();
            other.ship(orders.get(2)).orElseThrow();
          };

      assertThatThrownBy(() -> shop.after(changes, () -> shipIfReady(shop, orders)))
          .isInstanceOf(HostTransactionLostException.class);
      assertThat(results).isEmpty();
      shop.inTransaction(() -> shipIfReady(shop, orders));

      assertThat(results).containsExactly("ok", "ORDER_ON_HOLD", "NOT_SHIPPABLE", "ok");
      assertThat(shop.otherProcess.audit().drifts()).isEmpty();
    }
  }

  private List<String> shipIfReady(TransactionalShopFixture shop, List<OrderId> orders) {
    shop.engine.inBulk(
        orders, (bulk, id) -> bulk.ship(id, NewShipment.ofRest().ifReady(), "" + id), this::note);
    return results;
  }

  @OnEachDatabase({MARIADB, MYSQL})
  void feedSeesTheSalesOfOthers(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId mug =
          shop.option(NewProductOption.only(Money.of(1), 9).externalId("MUG")).id();
      ProductOptionId cup =
          shop.option(NewProductOption.only(Money.of(1), 9).externalId("CUP")).id();
      Checkout cart = Checkout.by(shop.user(0)).item(mug, 2);

      var outcomes =
          shop.after(
              () -> {
                shop.otherProcess.orders().place(cart).orElseThrow();
                shop.otherProcess.catalog().adjustIncoming(cup, 5, "po").orElseThrow();
              },
              () ->
                  shop.engine
                      .catalog()
                      .setStockLevels(
                          List.of(StockLine.of("MUG", 7, 1), StockLine.of("CUP", 4, 3)), null));

      assertThat(outcomes.values())
          .map(Outcome::orElseThrow)
          .containsExactly(new StockLevel(mug, 7, 2, 6, 0), new StockLevel(cup, 4, 0, 7, 0));
    }
  }
}
