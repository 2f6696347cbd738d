package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.manual.CommandInterceptor;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows docs/integrations/recipes.md#exchanging-at-another-price, with each command rejected. */
final class ExchangeRecipeTest {
  private final JdbiShop application = new JdbiShop();
  private Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final Payments payments = engine.payments();
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 0);
  private final ProductOption mug = shop.product("Mug", 1_000, 3);
  private final NewRefund oneMug = NewRefund.empty().item(ReturnedItem.toStock(mug.id(), 1));
  private Orders orders = engine.orders();

  @AfterEach
  void close() {
    try (application) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  // tag::otherPrice[]
  /** Orders the new units and takes the old ones back, or throws and changes nothing. */
  Order exchangeAtNewPrice(OrderId old, NewRefund returned, Checkout cart, String key) {
    return jdbi.inTransaction(
        handle -> {
          lock(handle, returned, cart);
          Checkout addressed = cart;
          for (var field : orders.metadata(old).entrySet()) {
            addressed = addressed.metadata(field.getKey(), field.getValue());
          }
          OrderId id = orders.place(addressed, key).orElseThrow().id();
          Refund refund = orders.asStoreCredit().grantRefund(old, returned, key).orElseThrow();
          Order previous = orders.find(old).orElseThrow();
          previous.holds().forEach(name -> orders.hold(id, name).orElseThrow());
          Order next = orders.payFromBalance(id, refund.toBalance()).orElseThrow();
          boolean wasInvoice = refund.deducted().isPositive();
          if (wasInvoice && previous.termDays() != null) {
            return orders.acceptOnTerms(id, previous.termDays()).orElseThrow();
          }
          return wasInvoice ? orders.acceptUnpaid(id).orElseThrow() : next;
        });
  }

  /** Follows the lock order, which the three commands together would not. */
  void lock(Handle handle, NewRefund returned, Checkout cart) {
    handle
        .select("SELECT id FROM ordering_balance WHERE id = ? FOR UPDATE", cart.userId().value())
        .mapTo(long.class)
        .one();
    Set<Long> options = new TreeSet<>();
    returned.items().forEach(item -> options.add(item.optionId().value()));
    cart.items().forEach(item -> options.add(item.optionId().value()));
    for (long id : options) {
      handle
          .select("SELECT id FROM ordering_product_details WHERE id = ? FOR UPDATE", id)
          .mapTo(long.class)
          .findOne();
    }
  }

  // end::otherPrice[]

  private OrderId shipped(long mugs, long paid) {
    OrderId order = orders.place(cart(mug, mugs)).orElseThrow().id();
    receive(order, "first payment", paid);
    orders.acceptUnpaid(order).orElseThrow();
    return orders.ship(order).orElseThrow().id();
  }

  private Checkout cart(ProductOption option, long units) {
    return Checkout.by(ada.id()).item(option.id(), units);
  }

  private void receive(OrderId id, String payment, long amount) {
    payments.record(id, PaymentEvent.received(payment, Money.of(amount))).orElseThrow();
  }

  private Order exchangeForPot(OrderId old, long price) {
    Checkout pot = cart(shop.product("Pot", price, 1), 1);
    Order next = exchangeAtNewPrice(old, oneMug, pot, "swap");
    assertThat(exchangeAtNewPrice(old, oneMug, pot, "swap")).as("a retry").isEqualTo(next);
    return next;
  }

  private void assertEnd(long refunds, long net, long balance) {
    LocalDate today = LocalDate.ofInstant(application.clock.instant(), ZoneOffset.UTC);
    Totals totals = engine.reports().totals(today.minusDays(30), today, ZoneOffset.UTC).total();
    assertThat(totals.refunds().total()).isEqualTo(Money.of(refunds));
    assertThat(totals.revenue().total()).isEqualTo(Money.of(net));
    assertThat(shop.balance(ada)).isEqualTo(balance);
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));
    assertThat(engine.reports().openInvoices(ZoneOffset.UTC, PageRequest.oldestFirst(1)).items())
        .isEmpty();
  }

  private void assertChangesNothing(OrderId old, Checkout cart, String code) {
    Order before = engine.orders().find(old).orElseThrow();
    assertThatThrownBy(() -> exchangeAtNewPrice(old, oneMug, cart, "swap"))
        .isInstanceOfSatisfying(
            RejectedException.class, e -> assertThat(e.reason().code()).isEqualTo(code));
    assertThat(engine.orders().page(OrderQuery.all(), PageRequest.newestFirst(9)).items())
        .containsExactly(before);
    assertThat(shop.balance(ada)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"700, 0, 300", "1500, 500, 0"})
  void creditPaysTheNewOrder(long price, long due, long balance) {
    Order next = exchangeForPot(shipped(1, 1_000), price);
    assertThat(next.toPay()).isEqualTo(Money.of(due));
    if (due > 0) {
      shop.payByCard(next.id());
    }
    orders.ship(next.id()).orElseThrow();
    assertEnd(1_000, price, balance);
  }

  @Test
  void newOrderKeepsTheAddressTheHoldsAndTheTermOfTheOldOne() {
    OrderId old =
        orders
            .place(cart(mug, 1).hold("review").metadata("address", "1 Main St"))
            .orElseThrow()
            .id();
    orders.acceptOnTerms(old, 30).orElseThrow();

    Order next = exchangeForPot(old, 1_500);

    assertThat(next)
        .extracting(Order::state, Order::termDays)
        .containsExactly(OrderState.ON_HOLD, 30);
    assertThat(orders.metadata(next.id())).containsEntry("address", "1 Main St");
    orders.releaseHold(next.id(), "review").orElseThrow();
    assertThat(orders.ship(next.id()).orElseThrow().state()).isEqualTo(OrderState.SHIPPED_UNPAID);
  }

  @Test
  void couponStaysSpentAndItsDiscountCanBePassedOn() {
    CouponId code = engine.coupons().create(NewCoupon.of(Money.of(200), 1)).orElseThrow().id();
    OrderId old =
        orders
            .ship(
                shop.payByCard(orders.place(cart(mug, 1).claimCoupon(code)).orElseThrow().id())
                    .id())
            .orElseThrow()
            .id();
    Checkout pot = cart(shop.product("Pot", 1_500, 1), 1);
    assertThat(orders.quotePlace(pot.claimCoupon(code)).problems()).isNotEmpty();

    Order next = exchangeAtNewPrice(old, oneMug, pot.addDiscount(Money.of(200)), "swap");

    assertThat(next.toPay()).isEqualTo(Money.of(500));
  }

  @OnEachDatabase(DatabaseKind.MYSQL)
  @Tag("everything")
  void fortyCustomersSwapInBothDirectionsWithoutADeadlock(DatabaseKind kind) {
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(kind.newDatabase());
      pool.setMaximumPoolSize(20);
      Schema.in(pool).migrate();
      jdbi = Jdbi.create(pool);
      var store = JdbiStore.of(pool).joining(jdbi).lockTimeout(Duration.ofMinutes(1)).build();
      try (OrderingEngine server =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .commandTimeout(Duration.ofMinutes(1))
              .build()) {
        orders = server.orders();
        ShopFixtures fixtures = ShopFixtures.over(server);
        List<ProductOptionId> sizes =
            List.of(fixtures.product("M", 1_000, 99).id(), fixtures.product("L", 1_000, 99).id());
        List<Order> old =
            IntStream.range(0, 40)
                .mapToObj(
                    i ->
                        orders
                            .checkout(
                                Checkout.by(fixtures.user("Ada", 1_000).id())
                                    .item(sizes.get(i % 2), 1))
                            .orElseThrow())
                .map(order -> orders.ship(order.id()).orElseThrow())
                .toList();

        List<Order> next =
            ConcurrentCallers.run(
                old.size(),
                i ->
                    exchangeAtNewPrice(
                        old.get(i).id(),
                        NewRefund.empty().item(ReturnedItem.toStock(sizes.get(i % 2), 1)),
                        Checkout.by(old.get(i).userId()).item(sizes.get(1 - i % 2), 1),
                        "swap-" + i));

        assertThat(next).extracting(Order::state).containsOnly(OrderState.AWAITING_SHIPMENT);
        assertThat(server.audit().drifts()).isEmpty();
      }
    }
  }

  /** A reduction would be shared with the cup that she already has. */
  @Test
  void cheaperOptionThatIsAlreadyInTheOrderKeepsItsPrice() {
    ProductOption cup = shop.product("Cup", 200, 2);
    OrderId old = orders.place(cart(mug, 1).item(cup.id(), 1)).orElseThrow().id();
    orders.ship(shop.payByCard(old).id()).orElseThrow();
    OrderId next = exchangeAtNewPrice(old, oneMug, cart(cup, 1), "swap").id();
    orders.ship(next).orElseThrow();

    NewRefund oneCup = NewRefund.empty().item(ReturnedItem.toStock(cup.id(), 1));
    assertThat(shop.balance(ada)).isEqualTo(800);
    assertThat(List.of(old, next))
        .map(id -> orders.grantRefund(id, oneCup, id + "/cup").orElseThrow().amount())
        .containsOnly(Money.of(200));
  }

  @Test
  void returnOfTheNewOrderRestoresTheCreditWhichCanGoToTheCard() {
    OrderId old = shipped(1, 1_000);
    OrderId next = shop.payByCard(exchangeForPot(old, 1_500).id()).id();
    OrderItem pot = orders.ship(next).orElseThrow().items().get(0);

    NewRefund returned = NewRefund.empty().item(ReturnedItem.toStock(pot.optionId(), 1));
    orders.grantRefund(next, returned, "return").orElseThrow();

    assertThat(payments.pendingRefunds(next))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(500));
    assertThat(shop.balance(ada)).isEqualTo(1_000);

    payments.refundStoreCredit(old, "to the card").orElseThrow();
    assertThat(payments.pendingRefunds(old))
        .map(PendingRefund::amount)
        .containsExactly(mug.price());
    assertEnd(2_500, 0, 0);
  }

  @Test
  void restOfTheCreditAfterACheaperOrderCanGoToTheCard() {
    OrderId old = shipped(1, 1_000);
    exchangeForPot(old, 600);

    payments.refundStoreCredit(old, Money.of(shop.balance(ada)), "rest").orElseThrow();

    assertThat(payments.pendingRefunds(old))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(400));
    assertEnd(1_000, 600, 0);
  }

  @Test
  void creditStaysInTheBalanceIfTheDifferenceIsNeverPaid() {
    exchangeForPot(shipped(1, 1_000), 1_500);
    application.clock.advance(Duration.ofHours(1));
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();
    assertEnd(1_000, 0, 1_000);
  }

  @Test
  void soldOutReplacementLeavesTheMoneyRefundableToTheCard() {
    OrderId old = shipped(1, 1_000);
    assertChangesNothing(old, cart(shop.product("Pot", 1_500, 0), 1), "OUT_OF_STOCK");

    orders.grantRefund(old, oneMug, "return").orElseThrow();
    assertThat(payments.pendingRefunds(old))
        .map(PendingRefund::amount)
        .containsExactly(mug.price());
  }

  @Test
  void returnedUnitsStillCountTowardAPurchaseLimit() {
    ProductOption pot = shop.product("Pot", 1_500, 1);
    engine.catalog().limitPerCustomer(List.of(mug.id(), pot.id()), 1).orElseThrow();
    assertChangesNothing(shipped(1, 1_000), cart(pot, 1), "CUSTOMER_LIMIT_REACHED");
  }

  @Test
  void rejectedReturnLeavesNoNewOrder() {
    OrderId old = shipped(1, 1_000);
    orders.grantRefund(old, oneMug, "return").orElseThrow();
    assertChangesNothing(old, cart(shop.product("Pot", 1_500, 1), 1), "TOO_MANY_RETURNED");
  }

  @Test
  void rejectedPaymentUndoesTheCreditAndTheNewOrder() {
    OrderId old = shipped(1, 1_000);
    Runnable becomeOverdue = () -> application.clock.advance(Duration.ofHours(1));
    orders = CommandInterceptor.after(2, engine, becomeOverdue).orders();
    assertChangesNothing(old, cart(shop.product("Pot", 1_500, 1), 1), "NOT_PAYABLE");
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 1000", "2, 0, 2000", "1, 400, 600", "2, 1400, 600", "1, 0, 0"})
  void invoiceIsExchangedWhileItsTransferIsOnTheWay(long mugs, long instalment, long lateTransfer) {
    OrderId old = shipped(mugs, instalment);
    OrderId next = exchangeForPot(old, 1_500).id();
    orders.ship(next).orElseThrow();
    application.clock.advance(Duration.ofDays(3));
    receive(old, "late transfer", lateTransfer);

    for (PendingRefund excess : payments.pendingRefunds(old)) {
      payments.settleAsStoreCredit(excess.id(), "credit-" + excess.id()).orElseThrow();
      payments.collect(next, excess.amount(), "excess-" + excess.id()).orElseThrow();
    }
    long cost = 1_000 * (mugs - 1) + 1_500;
    assertThat(orders.find(next).orElseThrow().toPay())
        .isEqualTo(Money.of(cost - instalment - lateTransfer));
    assertThat(shop.payByCard(next).state()).isEqualTo(OrderState.SHIPPED);
    assertEnd(Math.max(0, instalment - 1_000 * (mugs - 1)), cost, 0);
  }
}
