package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.RejectedException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the recipes for a debtor, a maximum balance, untracked stock and lost parcels. */
final class EverydayRecipesTest {
  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 100);
  private final ProductOption mug = shop.product("Mug", 10, 5);

  @AfterEach
  void close() {
    assertThat(engine.audit().drifts()).isEmpty();
    application.close();
  }

  /** Tops up a balance, or rolls back if the result exceeds the maximum. */
  void topUp(UserId userId, Money amount, Money maximum, String key) {
    jdbi.useTransaction(
        handle -> {
          Outcome<Balance> outcome = engine.balances().topUp(userId, amount, key);
          outcome.orElseThrow();
          Money balance = engine.balances().find(userId).orElseThrow().amount();
          if (!outcome.wasReplayed() && balance.compareTo(maximum) > 0) {
            throw new IllegalArgumentException("the balance would exceed " + maximum);
          }
        });
  }

  // tag::recoverTopUp[]
  /** Cancels a debtor's unshipped purchases, and collects as much as her balance then holds. */
  void recover(UserId userId, OrderId topUpId, String key) {
    OrderQuery unshipped =
        OrderQuery.all().ofUser(userId).inState(OrderState.AWAITING_SHIPMENT, OrderState.ON_HOLD);
    jdbi.useTransaction(
        handle -> {
          engine.orders().page(unshipped, PageRequest.newestFirst(100)).items().stream()
              .filter(order -> order.canCancel() && order.heldFromBalance().isPositive())
              .forEach(order -> engine.orders().cancel(order.id()).orElseThrow());
          Money balance = engine.balances().find(userId).orElseThrow().amount();
          Money due = engine.orders().find(topUpId).orElseThrow().toPay();
          Money amount = Collections.min(List.of(balance, due));
          if (amount.isPositive()) {
            engine.payments().collect(topUpId, amount, key).orElseThrow();
          }
        });
  }

  // end::recoverTopUp[]

  @Test
  void debtOfATopUpIsRecoveredFromUnshippedPurchases() {
    User bob = shop.user("Bob", 0);
    OrderId topUp = engine.balances().placeTopUp(bob.id(), Money.of(40), "t").orElseThrow().id();
    shop.payByCard(topUp);
    Checkout one = Checkout.by(bob.id()).item(mug.id(), 1);
    engine.orders().ship(engine.orders().checkout(one).orElseThrow().id()).orElseThrow();
    engine.orders().checkout(one).orElseThrow();
    engine.orders().checkout(one.hold("review")).orElseThrow();
    var chargeback = PaymentEvent.reversed("card-" + topUp, "dp", Money.of(40));
    engine.payments().record(topUp, chargeback).orElseThrow();

    recover(bob.id(), topUp, "k");
    recover(bob.id(), topUp, "k");

    assertThat(List.of(shop.balance(bob), shop.stock(mug))).containsExactly(0L, 4L);
    assertThat(engine.payments().writeOff(topUp).orElseThrow().toPay()).isEqualTo(Money.of(10));
    assertThat(engine.reports().openWork().reversedOrders()).isZero();
  }

  @Test
  void concurrentTopUpsStopAtTheMaximum() {
    CompletableFuture<?>[] all =
        IntStream.range(0, 20)
            .mapToObj(
                i ->
                    CompletableFuture.runAsync(
                        () -> topUp(ada.id(), Money.of(30), Money.of(200), "t" + i),
                        task -> new Thread(task).start()))
            .toArray(CompletableFuture<?>[]::new);

    assertThatThrownBy(CompletableFuture.allOf(all)::join)
        .hasCauseInstanceOf(IllegalArgumentException.class);
    assertThat(shop.balance(ada)).isEqualTo(190);
  }

  @Test
  void refundMayExceedTheMaximumAndReplayStillSucceeds() {
    Order order = engine.orders().checkout(Checkout.by(ada.id()).item(mug.id(), 1)).orElseThrow();
    topUp(ada.id(), Money.of(10), Money.of(100), "t");
    engine.orders().cancel(order.id()).orElseThrow();

    topUp(ada.id(), Money.of(10), Money.of(100), "t");

    assertThat(shop.balance(ada)).isEqualTo(110);
  }

  @Test
  void refusedTopUpCanBeRepeatedOnceItFits() {
    assertThatThrownBy(() -> topUp(ada.id(), Money.of(10), Money.of(100), "t"))
        .isInstanceOf(IllegalArgumentException.class);
    buyMugs(1);

    topUp(ada.id(), Money.of(10), Money.of(100), "t");

    assertThat(shop.balance(ada)).isEqualTo(100);
  }

  @Test
  void untrackedOptionSurvivesTheLargestOrder() {
    // tag::untracked[]
    NewProduct book =
        NewProduct.of("Acme", "E-book").option("PDF", Money.of(9), NewProductOption.UNLIMITED);
    // end::untracked[]
    ProductOption pdf = engine.catalog().add(book).orElseThrow().option("PDF");

    Order largest =
        engine
            .orders()
            .place(Checkout.by(ada.id()).item(pdf.id(), Checkout.MAX_QUANTITY))
            .orElseThrow();
    Order paid = engine.orders().checkout(Checkout.by(ada.id()).item(pdf.id(), 1)).orElseThrow();

    assertThat(engine.orders().ship(paid.id()).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);

    engine.orders().cancel(largest.id()).orElseThrow();
    engine
        .orders()
        .grantRefund(
            paid.id(),
            NewRefund.empty().item(ReturnedItem.toStock(pdf.id(), 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(shop.stock(pdf)).isEqualTo(pdf.stock());
    assertTotals(9, 9);
  }

  @Test
  void lostUnitsLeaveTheOtherUnitsOfACancelledOrderInStock() {
    ProductOption cup = shop.product("Cup", 30, 2);
    Checkout cart = Checkout.by(ada.id()).item(mug.id(), 2).item(cup.id(), 1);
    Order uncounted = engine.orders().checkout(cart).orElseThrow();
    Order counted = engine.orders().checkout(cart).orElseThrow();

    engine
        .orders()
        .grantRefund(
            uncounted.id(),
            NewRefund.empty().item(ReturnedItem.discarded(cup.id(), 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    engine.orders().cancel(uncounted.id()).orElseThrow();
    engine.catalog().setStockOnHand(cup.id(), 0).orElseThrow();
    engine.orders().cancel(counted.id()).orElseThrow();

    assertThat(List.of(shop.stock(mug), shop.stock(cup), shop.balance(ada)))
        .containsExactly(5L, 0L, 100L);
    assertThat(engine.reports().openWork().shortages()).isZero();
  }

  private Order buyMugs(int quantity) {
    return engine.orders().checkout(Checkout.by(ada.id()).item(mug.id(), quantity)).orElseThrow();
  }

  private void assertTotals(long sales, long refunds) {
    LocalDate today = LocalDate.ofInstant(application.clock.instant(), ZoneOffset.UTC);
    Totals totals = engine.reports().totals(today, today, ZoneOffset.UTC).total();
    assertThat(totals.sales().total()).isEqualTo(Money.of(sales));
    assertThat(totals.refunds().total()).isEqualTo(Money.of(refunds));
  }

  @Test
  void bonusIsGivenOnceAndOnlyForAProvidersPayment() {
    try (OrderingEngine wallet =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .events(true)
            .build()) {
      UserId bob = wallet.users().register(NewUser.named("Bob")).orElseThrow().id();
      OrderId topUp = wallet.balances().placeTopUp(bob, Money.of(5_000), "k").orElseThrow().id();
      wallet.payments().record(topUp, PaymentEvent.received("pi", Money.of(5_000))).orElseThrow();
      wallet.balances().topUp(bob, Money.of(1_000)).orElseThrow();
      OrderingEventHandler twice =
          event -> {
            giveBonus(wallet, event);
            giveBonus(wallet, event);
          };
      MaintenanceSettings.of(wallet.maintenance()).eventDelivery(Delivery.to(twice));

      wallet.maintenance().runOnce().orElseThrow();
      wallet.maintenance().runOnce().orElseThrow();

      assertThat(wallet.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.of(6_500));
      assertThat(wallet.balances().history(bob, PageRequest.newestFirst(1)).items())
          .map(BalanceEntry::reason)
          .containsExactly("bonus for top-up " + topUp);

      wallet.balances().withdraw(bob, Money.of(6_500)).orElseThrow();
      wallet
          .payments()
          .record(topUp, PaymentEvent.reversed("pi", "dp", Money.of(5_000)))
          .orElseThrow();
      wallet.payments().record(topUp, PaymentEvent.received("debt", Money.of(5_000))).orElseThrow();
      wallet.maintenance().runOnce().orElseThrow();
      assertThat(wallet.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.ZERO);
    }
  }

  private static void giveBonus(OrderingEngine engine, OrderingEvent event) {
    // tag::bonus[]
    if (event.type() == EventType.BALANCE_TOPPED_UP
        && event.subtype() == EventSubtype.THROUGH_PROVIDER
        && event.amount().amount() >= 10) {
      OrderId topUp = engine.events().topUpOf(event).orElseThrow();
      if (engine.payments().history(topUp).stream() // after a chargeback, she only pays a debt
          .allMatch(each -> each.event().type() == PaymentEvent.Type.RECEIVED)) {
        Balances bonuses = engine.balances().withReason("bonus for top-up " + topUp);
        Money bonus = Money.of(event.amount().amount() / 10);
        bonuses.topUp(event.userId(), bonus, "bonus-" + event.id()).orElseThrow();
      }
    }
    // end::bonus[]
    // tag::bonusAfterChargeback[]
    if (event.type() == EventType.ORDER_MONEY_CHANGED
        && engine.orders().find(event.orderId()).orElseThrow().topsUpBalance()) {
      for (RecordedPaymentEvent each : engine.payments().history(event.orderId())) {
        long balance = engine.balances().find(event.userId()).orElseThrow().amount().amount();
        Money bonus = Money.of(Math.min(balance, each.event().amount().amount() / 10));
        if (each.event().type() == PaymentEvent.Type.REVERSED && bonus.isPositive()) {
          String key = "bonus-of-" + each.event().id(); // a repeat is replayed or rejected
          var unused = engine.balances().withdraw(event.userId(), bonus, key);
        }
      }
    }
    // end::bonusAfterChargeback[]
  }

  // tag::payOutWithoutBonus[]
  /** Pays out an amount, and takes back the bonus that it has earned. */
  void payOut(UserId userId, Money amount, String key) {
    Money bonus = Money.of((amount.amount() + 9) / 10);
    jdbi.useTransaction(
        handle -> {
          engine.balances().withdraw(userId, bonus, key).orElseThrow();
          engine.balances().payOut(userId, amount, key).orElseThrow();
        });
  }

  // end::payOutWithoutBonus[]

  private OrderId topUpWithBonus(UserId user, String key) {
    MaintenanceSettings.of(engine.maintenance())
        .eventDelivery(Delivery.to(event -> giveBonus(engine, event)));
    OrderId topUp = engine.balances().placeTopUp(user, Money.of(1_000), key).orElseThrow().id();
    engine.payments().record(topUp, PaymentEvent.received(key, Money.of(1_000))).orElseThrow();
    engine.maintenance().runOnce().orElseThrow();
    assertThat(engine.balances().find(user).orElseThrow().amount()).isEqualTo(Money.of(1_100));
    return topUp;
  }

  @Test
  void payoutsAndChargebacksLeaveNoBonus() {
    UserId bob = shop.user("Bob", 0).id();
    for (String round : List.of("first", "second")) {
      topUpWithBonus(bob, round);
      payOut(bob, Money.of(1_000), round);
      payOut(bob, Money.of(1_000), round);
    }

    OrderId disputed = topUpWithBonus(bob, "third");
    engine
        .payments()
        .record(disputed, PaymentEvent.reversed("third", "dp", Money.of(1_000)))
        .orElseThrow();
    engine.maintenance().runOnce().orElseThrow();

    assertThat(engine.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.ZERO);
  }

  @Test
  void spentBonusLowersThePayout() {
    UserId bob = shop.user("Bob", 0).id();
    topUpWithBonus(bob, "pi");
    engine.balances().withdraw(bob, Money.of(100)).orElseThrow();

    assertThatThrownBy(() -> payOut(bob, Money.of(1_000), "all"))
        .isInstanceOf(RejectedException.class);
    payOut(bob, Money.of(909), "most");

    assertThat(engine.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.ZERO);
  }
}
