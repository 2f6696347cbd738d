package io.orderingengine.contract.books;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Random calls on two engines whose clocks rarely move. A seed makes the same calls whatever the
 * clocks say, so every run must end with the books of a run whose clock ticks.
 */
final class ClockedShop implements AutoCloseable {
  private static final LocalDate FIRST = LocalDate.of(2026, 1, 1);
  private static final int ORDERS = 12;
  private static final int CALLS_PER_ORDER = 14;

  private final ContractClock clock = new ContractClock(FIRST.atTime(12, 0).toInstant(UTC));
  private final FakeProvider provider = new FakeProvider();
  private final Map<LocalDate, List<?>> closedDays = new LinkedHashMap<>();
  private final List<String> books = new ArrayList<>();
  private final List<OrderingEngine> engines;
  private final Random random;
  private final Duration tick;
  private LocalDate today = FIRST;

  /**
   * Opens the engines.
   *
   * @param tick how far the clocks move before each call
   * @param lag how far the second engine's clock is behind; less than 12 hours
   */
  ClockedShop(OrderingStore store, long seed, Duration tick, Duration lag) {
    this.tick = tick;
    random = new Random(seed);
    engines =
        Stream.of(clock, Clock.offset(clock, lag.negated()))
            .map(each -> OrderingEngine.builder().manualMaintenance().store(store).clock(each))
            .map(builder -> builder.sharedRefunds(seed % 2 == 0).build())
            .toList();
  }

  /** Asserts that no closed day changes, and returns the histories and each day's totals. */
  List<String> run() {
    OrderingEngine first = engines.get(0);
    NewProduct product = NewProduct.of("Acme", "Mug").option("red", Money.of(200), 10_000);
    ProductOptionId mug = first.catalog().add(product).orElseThrow().option("red").id();
    for (int i = 0; i < ORDERS; i++) {
      trade(mug, "order " + i);
    }
    closeDay();
    closedDays.forEach(
        (day, closed) -> assertThat(reportsOf(day)).as("the closed day %s", day).isEqualTo(closed));
    books.add(BooksVerifier.assertDaysAddUp(first, FIRST, today, UTC).days().toString());
    return books;
  }

  private void trade(ProductOptionId mug, String name) {
    // Half of the orders stay with one engine, as in an application's unit test.
    List<OrderingEngine> used = random.nextBoolean() ? engines : List.of(any(engines));
    NewUser ada = NewUser.named("Ada").openingBalance(Money.of(10_000));
    UserId user = any(used).users().register(ada).orElseThrow().id();
    Checkout cart = Checkout.by(user).item(mug, 3).payWithin(Duration.ofDays(999));
    clock.advance(tick);
    Money points = Money.of(any(List.of(0, 0, 100, 200, 600)));
    OrderId id = any(used).orders().place(cart.fromBalance(points)).orElseThrow().id();
    var calls = new StringBuilder(name + " with " + points + " points:");
    for (int i = 0; i < CALLS_PER_ORDER; i++) {
      if (random.nextInt(25) == 0) {
        closeDay();
      }
      clock.advance(random.nextInt(15) == 0 ? Duration.ofMinutes(1) : tick);
      int kind = random.nextInt(31);
      calls.append(call(kind, any(used), id, mug, name + "/" + i) ? " " + kind : "");
    }
    books.add(calls + " " + history(id));
  }

  private boolean call(
      int kind, OrderingEngine engine, OrderId id, ProductOptionId mug, String key) {
    Orders orders = random.nextInt(3) == 0 ? engine.orders().asStoreCredit() : engine.orders();
    Payments payments = engine.payments();
    String payment = any(List.of("pi_", "pi_", "pi_", "manual-")) + key.split("/", -1)[0];
    Money amount = Money.of(100L * random.nextInt(1, 7));
    Money due = orders.find(id).orElseThrow().toPay();
    Outcome<?> outcome =
        switch (kind) {
          case 0, 1, 2 -> payments.record(id, PaymentEvent.received(payment, due));
          case 3, 4, 5 -> payments.record(id, PaymentEvent.received(payment, amount));
          case 6 -> payments.record(id, PaymentEvent.reversed(payment, key, amount));
          case 7 -> payments.record(id, PaymentEvent.reinstated(payment, key, amount));
          case 8 -> payments.record(id, PaymentEvent.refunded(payment, "d" + amount, amount));
          case 9 -> payments.record(id, PaymentEvent.refundFailed(payment, "d" + amount, amount));
          case 10 -> orders.pay(id);
          case 11, 12 -> orders.refundGoodwill(id, amount);
          case 13 -> orders.cancel(id);
          case 14, 15 -> orders.ship(id);
          case 16 -> orders.acceptUnpaid(id);
          case 17 -> payments.writeOff(id);
          case 18, 19 -> orders.waive(id, Money.of(200), key);
          case 20 -> orders.returnAllUnpaid(id);
          case 21, 22 ->
              orders.grantRefund(
                  id, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey());
          case 23 -> payments.collect(id, key);
          case 24 -> payments.refundStoreCredit(id, key);
          case 25 -> payments.correctPayment(id, payment, Money.ZERO);
          case 26 -> orders.payFromBalance(id, amount);
          case 27 -> applyCoupon(engine, id);
          case 28 -> voidShipment(orders, id);
          case 29 -> orders.exchange(id, ReturnedItem.toStock(mug, 1), mug, key);
          default -> null;
        };
    return outcome == null
        ? TestMaintenance.trySendRefunds(engine, provider).sentRefunds() > 0
        : outcome.isAccepted();
  }

  private static Outcome<?> applyCoupon(OrderingEngine engine, OrderId id) {
    var coupon = engine.coupons().create(NewCoupon.of(Money.of(100), 1)).orElseThrow().id();
    UserId user = engine.orders().find(id).orElseThrow().userId();
    return engine.orders().applyCoupon(id, engine.coupons().issue(coupon, user).orElseThrow().id());
  }

  private static Outcome<?> voidShipment(Orders orders, OrderId id) {
    var shipments = orders.details(id).orElseThrow().shipments();
    return orders.voidShipment(
        id, shipments.isEmpty() ? 1 : shipments.get(shipments.size() - 1).id());
  }

  private List<String> history(OrderId id) {
    return engines.get(0).orders().history(id).stream()
        .map(
            entry ->
                Arrays.asList(
                        entry.type(), entry.amount(), entry.balanceChange(), entry.providerChange())
                    .toString())
        .toList();
  }

  private void closeDay() {
    closedDays.put(today, reportsOf(today));
    today = today.plusDays(1);
    clock.set(today.atTime(12, 0).toInstant(UTC));
  }

  private List<?> reportsOf(LocalDate day) {
    var reports = engines.get(0).reports();
    return List.of(reports.totals(day, day, UTC), reports.journal(day, day, UTC).toList());
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void close() {
    engines.forEach(OrderingEngine::close);
  }
}
