package io.orderingengine.contract.balances;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.order.OrderHistoryType.CANCELLED;
import static io.orderingengine.order.OrderHistoryType.CHARGED_BACK;
import static io.orderingengine.order.OrderHistoryType.EXPIRED;
import static io.orderingengine.order.OrderHistoryType.PAYMENT_RECEIVED;
import static io.orderingengine.order.OrderHistoryType.PLACED;
import static io.orderingengine.order.OrderHistoryType.TOPPED_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.AbstractTopUpContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotForTopUps;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests top-ups by card: orders whose payments go to the balance, and that are never a sale. */
abstract class TopUpsContract extends AbstractTopUpContract {
  private static final ReturnedItem UNIT = ReturnedItem.toStock(ProductOptionId.TOP_UP, 1);

  @Tag("storage")
  @Test
  void paymentIsCreditedOnceAndIsNoSale() {
    assertThat(List.of(current().topsUpBalance(), current().state(), amountDue()))
        .containsExactly(true, OrderState.AWAITING_PAYMENT, 2_000L);

    Order paid = received("c", 2_000);
    reopen();
    assertThat(received("c", 2_000)).isEqualTo(paid).isEqualTo(current());

    assertThat(List.of(paid.state(), paid.toPay()))
        .containsExactly(OrderState.TOPPED_UP, Money.ZERO);
    assertThat(statement()).containsExactly("TOP_UP 2000 = 2000");
    assertThat(history()).containsExactly(PLACED, TOPPED_UP);
    assertThat(pending()).isEmpty();
    assertThat(totals()).isEqualTo(Totals.ZERO);
    assertThat(List.of(balances().topUps(), balances().storeCredit()))
        .containsExactly(Money.of(7_000), Money.ZERO);
    assertThat(engine.catalog().bestSellers(Duration.ofDays(1), 5)).isEmpty();
    assertThat(inState(OrderState.TOPPED_UP)).containsExactly(order);
    assertThat(inState(OrderState.CANCELLED)).hasSize(1).doesNotContain(order);
    assertThat(engine.orders().findByPaymentReference("c")).contains(paid);
    assertThat(engine.balances().placeTopUp(ada, Money.of(2_000), "first").orElseThrow())
        .isEqualTo(paid);
    assertThat(engine.balances().placeTopUp(ada, Money.of(1), "first").rejection())
        .containsInstanceOf(KeyReused.class);
  }

  /** A store may list more orders than it has to, so this test asks what the reports then read. */
  @Test
  void undisputedTopUpHasNoLedgerEntryForWhichReportsWouldLoadIt() {
    received("c", 2_000);

    assertThat(rows())
        .noneMatch(row -> row instanceof RepaymentRow || row instanceof StoreCreditRow);
  }

  @Test
  void handlersSeeOnlyTheBalanceUntilMoneyLeaves() {
    engine.orders().changeDeadline(order, START.plusSeconds(60)).orElseThrow();
    received("c", 2_000);
    engine.orders().cancel(topUp(5, "abandoned")).orElseThrow();
    reversed("dp", 100);
    payOut(300, "out").orElseThrow();

    List<String> events = new ArrayList<>();
    TestMaintenance.deliverEvents(
        engine,
        Delivery.to(
            event ->
                events.add(ada.equals(event.userId()) ? event.type() + " " + event.amount() : "")));

    assertThat(events)
        .filteredOn(event -> event.startsWith("ORDER") || event.startsWith("BALANCE"))
        .containsExactlyInAnyOrder(
            "BALANCE_TOPPED_UP 2000",
            "ORDER_MONEY_CHANGED null",
            "ORDER_MONEY_CHANGED null",
            "BALANCE_WITHDRAWN 300");
  }

  @Test
  void partialHigherAndSecondPaymentsAreAllCredited() {
    received("c", 500);
    received("c", 2_100);
    received("c", 500);
    received("other", 2_000);

    assertThat(statement())
        .containsExactly("TOP_UP 500 = 500", "TOP_UP 1600 = 2100", "TOP_UP 2000 = 4100");
    assertThat(history()).containsExactly(PLACED, TOPPED_UP, TOPPED_UP, TOPPED_UP);
    assertThat(pending()).isEmpty();
  }

  @Tag("storage")
  @Test
  void paymentAfterExpiryOrCancellationIsCredited() {
    OrderId abandoned = topUp(700, "second");
    engine.orders().cancel(abandoned).orElseThrow();
    clock.advance(Duration.ofHours(1));
    assertThat(expire(engine)).isOne();
    assertThat(current().state()).isEqualTo(OrderState.EXPIRED);

    received("c", 2_000);
    receive(engine, abandoned, "late", 700);

    assertThat(balance(ada)).isEqualTo(2_700);
    assertThat(inState(OrderState.TOPPED_UP)).containsExactlyInAnyOrder(order, abandoned);
    assertThat(inState(OrderState.EXPIRED)).isEmpty();
    assertThat(history()).containsExactly(PLACED, EXPIRED, TOPPED_UP);
    assertThat(engine.orders().history(abandoned))
        .map(OrderHistoryEntry::type)
        .containsExactly(PLACED, CANCELLED, TOPPED_UP);
  }

  @Tag("storage")
  @Test
  void chargebackTakesTheBalanceAndTheRestIsOpenWork() {
    received("c", 2_000);
    OrderId purchase = buy(1_580);
    Totals firstDay = totals();
    clock.advance(Duration.ofDays(1));

    reversed("dp", 2_000);

    assertThat(List.of(balance(ada), amountDue())).containsExactly(0L, 1_580L);
    assertThat(ids(engine.reports().reversedOrders(PAGE))).containsExactly(order);
    assertThat(totals()).isEqualTo(firstDay);
    Totals day = totalsOfDay(1);
    assertThat(List.of(day.chargebacks(), day.recovered().total(), day.revenue().total()))
        .containsExactly(Money.of(2_000), Money.of(420), Money.of(-1_580));
    assertThat(history()).containsExactly(PLACED, TOPPED_UP, CHARGED_BACK, PAYMENT_RECEIVED);

    engine.orders().cancel(purchase).orElseThrow();
    engine.payments().collect(order, "collect").orElseThrow();
    assertThat(engine.reports().openWork().reversedOrders()).isZero();

    reinstated("dp", 2_000);
    assertThat(statement()).endsWith("USE -1580 = 0", "REFUND 2000 = 2000");
    assertThat(engine.orders().account(order).orElseThrow().revenue()).isEqualTo(Money.ZERO);
  }

  @Tag("storage")
  @Test
  void dashboardRefundOfSpentMoneyIsDueUntilItIsWrittenOff() {
    received("c", 2_000);
    buy(1_500);

    record(PaymentEvent.refunded("c", "re", Money.of(2_000)));

    assertThat(List.of(balance(ada), amountDue())).containsExactly(0L, 1_500L);
    assertThat(ids(engine.reports().reversedOrders(PAGE))).containsExactly(order);
    engine.payments().writeOff(order).orElseThrow();
    assertThat(engine.reports().openWork().reversedOrders()).isZero();
    assertThat(List.of(totals().orders(), totals().revenue().total()))
        .containsExactly(1L, Money.ZERO);
  }

  @Test
  void laterLossDoesNotCollectAnOlderDebt() {
    received("c", 2_000);
    buy(2_000);
    reversed("dp", 600);
    engine.payments().writeOff(order).orElseThrow();
    engine.balances().topUp(ada, Money.of(2_000)).orElseThrow();

    record(PaymentEvent.refunded("c", "re", Money.of(1)));

    assertThat(List.of(balance(ada), amountDue())).containsExactly(1_999L, 600L);
  }

  @Test
  void chargebackBeforeItsPaymentTakesEffectWithIt() {
    reversed("dp", 1_200);
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);

    received("c", 2_000);

    assertThat(statement()).containsExactly("TOP_UP 2000 = 2000", "USE -1200 = 800");
    assertThat(history()).containsExactly(PLACED, TOPPED_UP, CHARGED_BACK, PAYMENT_RECEIVED);
  }

  @Test
  void furtherPaymentPaysTheDebtOfItsTopUp() {
    received("c", 2_000);
    buy(2_000);
    reversed("dp", 2_000);

    received("again", 2_500);

    assertThat(List.of(balance(ada), amountDue())).containsExactly(500L, 0L);
  }

  @Test
  void onlyAProviderPaysATopUpAndItsAmountIsFixed() {
    engine.balances().topUp(ada, Money.of(9_000)).orElseThrow();
    IssuedCouponId coupon = issued(ada, 100);
    Orders orders = engine.orders();
    List<Supplier<Outcome<?>>> calls =
        List.of(
            () -> orders.pay(order),
            () -> orders.payFromBalance(order, Money.of(1)),
            () -> orders.applyCoupon(order, coupon),
            () -> orders.payWithCoupon(order, coupon, "k"),
            () -> orders.acceptUnpaid(order),
            () -> orders.waive(order, "k"),
            () -> orders.place(cart(ada, mug, 1).replacing(order)),
            () -> engine.payments().collect(order, "k"),
            () -> orders.ship(order),
            () -> orders.refundGoodwill(order, Money.of(1)),
            () -> orders.quoteRefund(order, NewRefund.empty().items(List.of(UNIT))),
            () -> orders.exchange(order, UNIT, mug, "k"));

    calls.forEach(call -> assertRejected(call, new NotForTopUps(order)));
  }

  @Test
  void noRejectionCallsAPaidTopUpCancelled() {
    received("c", 2_000);
    Orders orders = engine.orders();
    var unit = List.of(UNIT);
    List<Supplier<Outcome<?>>> calls =
        List.of(
            () -> orders.pay(order),
            () -> orders.cancel(order),
            () -> orders.returnUnpaid(order),
            () -> orders.ship(order),
            () -> orders.refundGoodwill(order, Money.of(1)),
            () -> orders.grantRefund(order, NewRefund.empty().items(unit), newKey()),
            () -> orders.quoteRefund(order, NewRefund.empty().items(unit)),
            () -> orders.exchange(order, UNIT, mug, "k"),
            () -> orders.waive(order, "k"),
            () -> orders.returnCoupon(order),
            () -> orders.removeCoupon(order));

    calls.forEach(call -> assertRejected(call, new NotForTopUps(order)));
  }

  @Tag("storage")
  @Test
  void productOfTopUpsIsNeitherListedNorSold() {
    Catalog catalog = engine.catalog();
    option(1, 1);

    assertThat(Page.stream(PageRequest.oldestFirst(1), catalog::page)).hasSize(2);
    for (ProductSort sort : ProductSort.values()) {
      assertThat(catalog.search(ProductQuery.all().sortedBy(sort)).total()).isEqualTo(2);
    }
    assertThat(catalog.findOption(ProductOptionId.TOP_UP).orElseThrow().forSale()).isFalse();
    assertRejected(
        () -> catalog.setForSale(ProductOptionId.TOP_UP, true),
        new ProductOptionNotFound(ProductOptionId.TOP_UP));
    assertRejected(
        () -> catalog.addOption(ProductId.TOP_UP, NewProductOption.of("red", Money.ZERO, 1)),
        new ProductNotFound(ProductId.TOP_UP));
    assertRejected(
        () -> engine.orders().place(cart(ada, ProductOptionId.TOP_UP, 1)),
        new NotForSale(ProductOptionId.TOP_UP));
  }

  @Test
  void optionOfTopUpsHasNoStockPriceOrLimit() {
    Catalog catalog = engine.catalog();
    ProductOptionId id = ProductOptionId.TOP_UP;
    List<Supplier<Outcome<?>>> calls =
        List.of(
            () -> catalog.setStockOnHand(id, 0),
            () -> catalog.adjustStock(id, 1),
            () -> catalog.compareAndSetStock(id, 0, 1),
            () -> catalog.changePrice(id, Money.of(1)),
            () -> catalog.limitPerCustomer(List.of(mug, id), 1));

    calls.forEach(call -> assertRejected(call, new ProductOptionNotFound(id)));
    assertThat(new ProductOptionNotFound(id).message()).contains("top-ups");
  }

  @Tag("storage")
  @Test
  void listOfCancelledOrdersOmitsOnlyThePaidTopUps() {
    received("c", 2_000);
    OrderId abandoned = engine.orders().cancel(topUp(5, "abandoned")).orElseThrow().id();
    OrderId purchase = engine.orders().cancel(buy(10)).orElseThrow().id();

    assertThat(inState(OrderState.CANCELLED)).contains(abandoned, purchase).doesNotContain(order);
  }

  @Tag("storage")
  @Test
  void eventsOfProviderMoneyHaveASubtypeAndLeadToTheirTopUp() {
    OrderId second = topUp(2_000, "second");
    engine.balances().topUp(ada, Money.of(2_000)).orElseThrow();
    received("c", 2_000);
    payOut(300, "out").orElseThrow();
    engine.payments().record(second, PaymentEvent.received("d", Money.of(2_000))).orElseThrow();
    sendRefunds();
    engine.orders().ship(buy(5_700)).orElseThrow();
    engine.users().erase(ada).orElseThrow();
    record(PaymentEvent.refundFailed("c", provider.refunds(order).get(0).id(), Money.of(300)));

    List<OrderingEvent> events = new CopyOnWriteArrayList<>();
    TestMaintenance.deliverEvents(engine, Delivery.to(events::add));

    assertThat(events)
        .filteredOn(
            event ->
                ada.equals(event.userId()) && event.type().name().matches("(BALANCE|PAYOUT)_.*"))
        .map(
            OrderingEvent::type,
            OrderingEvent::subtype,
            OrderingEvent::amount,
            event -> engine.events().topUpOf(event).orElse(null))
        .containsExactlyInAnyOrder(
            tuple(EventType.BALANCE_TOPPED_UP, null, Money.of(2_000), null),
            tuple(
                EventType.BALANCE_TOPPED_UP, EventSubtype.THROUGH_PROVIDER, Money.of(2_000), order),
            tuple(EventType.BALANCE_WITHDRAWN, EventSubtype.THROUGH_PROVIDER, Money.of(300), order),
            tuple(
                EventType.BALANCE_TOPPED_UP,
                EventSubtype.THROUGH_PROVIDER,
                Money.of(2_000),
                second),
            tuple(EventType.PAYOUT_RETURNED, null, Money.of(300), order));
  }

  @Test
  void renamingTheProductRenamesLaterTopUps() {
    engine.catalog().rename(ProductId.TOP_UP, "Guthaben").orElseThrow();

    assertThat(current().items()).map(OrderItem::name).containsExactly("Balance top-up");
    order = topUp(1, "later");
    assertThat(current().items()).map(OrderItem::name).containsExactly("Guthaben");
  }

  @Tag("storage")
  @Test
  void firstTopUpsOfTwoProcessesCreateTheProductOnce() {
    try (StoreFixture empty = newFixture();
        OrderingEngine one = engine(empty.open(), clock)) {
      UserId bob = one.users().register(NewUser.named("Bob")).orElseThrow().id();
      NewProduct squatter = NewProduct.named("Mug", Money.ZERO, 1).id(ProductId.TOP_UP);
      assertThat(one.catalog().add(squatter).rejection()).containsInstanceOf(ExternalIdTaken.class);
      var slow = new InterleavingStore(empty.open());
      try (OrderingEngine other = engine(slow, clock)) {

        slow.beforeNextCommit(() -> one.balances().placeTopUp(bob, Money.of(1), "a").orElseThrow());

        other.balances().placeTopUp(bob, Money.of(2), "b").orElseThrow();

        assertThat(one.orders().count(OrderQuery.all().withOption(ProductOptionId.TOP_UP), 9))
            .isEqualTo(2);
        assertThat(one.audit().drifts()).isEmpty();
      }
    }
  }

  @Test
  void productCanBeRenamedBeforeTheFirstTopUp() {
    try (StoreFixture empty = newFixture();
        OrderingEngine shop = engine(empty.open(), clock)) {
      assertThat(shop.catalog().rename(ProductId.TOP_UP, "Guthaben").orElseThrow().name())
          .isEqualTo("Guthaben");
    }
  }

  @Test
  void badArgumentsAndUnknownUsersAreNamed() {
    UserId nobody = UserId.of(Long.MAX_VALUE);

    assertBadArgument(() -> topUp(0, "k"), "amount", "0");
    assertBadArgument(() -> payOut(-1, "k").orElseThrow(), "amount", "-1");
    assertRejected(
        () -> engine.balances().placeTopUp(nobody, Money.of(1), "k"), new UserNotFound(nobody));
    assertRejected(
        () -> engine.balances().payOut(nobody, Money.of(1), "k"), new UserNotFound(nobody));
  }
}
