package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a call that an earlier release accepted can be retried with its idempotency key after
 * the upgrade. This fails if a command's name, scope or fingerprint changes.
 */
@Tag("everything")
class KeysAfterUpgradeTest {
  /** Versions 4 to 6 lack {@link Outcome#wasReplayed()}. */
  @ParameterizedTest
  @ValueSource(strings = {"v7", "v8-early", "v8", "v9", "v10", "v11", "v12", "v13", "v14", "v15"})
  void callsOfEarlierReleaseAreReplayed(String release) {
    DataSource database = StoredShop.load(release + "/keys");

    assertThat(new KeyedCalls().apply(database)).as("calls executed again").isEmpty();
  }

  @Test
  void callsOfPreviousReleaseAreReplayed() {
    DataSource database = DatabaseKind.H2.newDatabase();
    assertThat(Release.PREVIOUS.run(KeyedCalls.class, database))
        .as("calls that the previous release executed")
        .isNotEmpty();

    assertThat(new KeyedCalls().apply(database)).as("calls executed again").isEmpty();
  }

  @Test
  void previousReleaseReplaysCallsOfThisVersion() {
    DataSource database = DatabaseKind.H2.newDatabase();

    assertThat(new KeyedCalls().apply(database))
        .as("calls that this version executed")
        .isNotEmpty();
    TestSql.execute(
        database, "DELETE FROM ordering_schema_version WHERE version = 17"); // as during an upgrade
    assertThat(Release.PREVIOUS.run(KeyedCalls.class, database))
        .as("calls executed again")
        .isEmpty();
  }

  @Test
  void shipmentThatAlreadyLeftIsReplayed() {
    DataSource database = StoredShop.load("v8/late-shipment");

    assertThat(new LateShipment().apply(database)).as("calls executed again").isEmpty();
  }

  /** Makes the keyed calls with {@link NewShipment#alreadyLeft()}, which older releases lack. */
  public static final class LateShipment extends KeyedCalls {
    @Override
    NewShipment lastShipment() {
      return NewShipment.ofRest().alreadyLeft();
    }
  }

  /** Calls each command that takes a key, and returns the keys of those that were not replayed. */
  public static class KeyedCalls implements Function<DataSource, List<String>> {
    private static final Money TEN = Money.of(10);

    private final List<String> executed = new ArrayList<>();

    @Override
    public List<String> apply(DataSource database) {
      Schema.in(database).migrate();
      try (OrderingEngine engine =
          AnyRelease.builder()
              .clock(StoredShop.EVENING)
              .store(JdbiStore.of(database).build())
              .build()) {
        UserId ada = register(engine);
        ProductOptionId mug = addProduct(engine.catalog());
        Checkout cart = Checkout.by(ada).item(mug, 4);
        shipAndRefund(engine.orders(), cart.coupon(issueCoupon(engine.coupons(), ada)), mug);
        payAndCancel(engine.orders(), cart, ada);
      }
      return executed;
    }

    private UserId register(OrderingEngine engine) {
      NewUser user = NewUser.named("Ada").email("ada@example.org").externalId("ada");
      UserId ada = call("register", key -> engine.users().register(user, key)).id();
      call("top up", key -> engine.balances().topUp(ada, Money.of(9_000), key));
      call("withdraw", key -> engine.balances().withReason("fee").withdraw(ada, TEN, key));
      return ada;
    }

    private ProductOptionId addProduct(Catalog catalog) {
      NewProduct red = NewProduct.of("Acme", "Mug").option("red", TEN, 1);
      NewProductOption blue = NewProductOption.of("blue", Money.of(100), 50);
      ProductId product = call("add", key -> catalog.add(red, key)).id();
      ProductOptionId mug = call("add option", key -> catalog.addOption(product, blue, key)).id();

      call("adjust stock", key -> catalog.adjustStock(mug, -1, key));
      call("set for sale", key -> catalog.setForSale(mug, true, key));
      return mug;
    }

    private IssuedCouponId issueCoupon(Coupons coupons, UserId ada) {
      call("create percent", key -> coupons.create(NewCoupon.percent(5, 1), key));
      CouponId coupon = call("create", key -> coupons.create(NewCoupon.of(TEN, 1), key)).id();
      call("add quantity", key -> coupons.addQuantity(coupon, 1, key));
      return call("issue", key -> coupons.issue(coupon, ada, key)).id();
    }

    private void shipAndRefund(Orders orders, Checkout cart, ProductOptionId mug) {
      Checkout priced = cart.addFee(TEN).addCharge(mug, TEN).addDiscount(TEN).externalId("A-1");
      OrderId order = call("checkout", key -> orders.checkout(priced, key)).id();
      call("ship one", key -> orders.ship(order, NewShipment.of(mug, 1).reference("box"), key));
      call("ship rest", key -> orders.ship(order, lastShipment(), key));
      List<ReturnedItem> intact = List.of(ReturnedItem.toStock(mug, 1));
      List<ReturnedItem> broken = List.of(ReturnedItem.discarded(mug, 1).keep(TEN));
      call("refund intact", key -> RenamedCalls.refundItems(orders, order, intact, key));
      call("refund broken", key -> RenamedCalls.refundItems(orders, order, broken, key));
      call("refund", key -> RenamedCalls.refundGoodwill(orders, order, TEN, key));
    }

    NewShipment lastShipment() {
      return NewShipment.ofRest();
    }

    private void payAndCancel(Orders orders, Checkout cart, UserId ada) {
      OrderId order = call("place", key -> orders.place(cart, key)).id();
      call("pay", key -> orders.pay(order, key));
      call("cancel", key -> orders.cancel(order, key));
      OrderId own = call("place own", key -> orders.place(cart.fromBalance(TEN), key)).id();
      call("pay own", key -> orders.forUser(ada).pay(own, key));
      call("cancel own", key -> orders.forUser(ada).cancel(own, key));
    }

    private <T> T call(String key, Function<String, Outcome<T>> command) {
      Outcome<T> outcome = command.apply(key);
      if (!outcome.wasReplayed()) {
        executed.add(key);
      }
      return outcome.orElseThrow();
    }
  }
}
