package io.orderingengine.contract.books;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Random calls on a few orders, with a day or more between calls and a clock that sometimes goes
 * back. A store's search for one day's orders can then rely on no other step of the same order.
 */
public final class DailyActivity {
  public static final LocalDate FIRST = LocalDate.of(2026, 1, 1);
  private static final int DAYS = 14;

  private final ContractClock clock = new ContractClock(noon(0));
  private final Random random;
  private final Set<OrderId> writtenOff = new HashSet<>();

  public DailyActivity(long seed) {
    random = new Random(seed);
  }

  private static Instant noon(int day) {
    return FIRST.plusDays(day).atTime(12, 0).toInstant(ZoneOffset.UTC);
  }

  /**
   * Changes the store's orders and {@code count} new ones, and asserts that the days add up to the
   * period, and the period to the money that the paid and written-off orders hold.
   */
  public PeriodTotals run(OrderingStore store, int count) {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
      UserId user =
          engine
              .users()
              .register(NewUser.named("Ada").openingBalance(Money.of(1_000_000)))
              .orElseThrow()
              .id();
      NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(150), 10_000);
      Checkout cart =
          Checkout.by(user)
              .item(engine.catalog().add(mug).orElseThrow().option("red").id(), 2)
              .addFee(Money.of(100))
              .payWithin(Duration.ofDays(99));
      List<Order> orders = new ArrayList<>(all(engine));
      for (int i = 0; i < count; i++) {
        orders.add(engine.orders().place(cart.fromBalance(Money.of(i % 3 * 50L))).orElseThrow());
        if (i % 2 == 0) {
          shipUnpaid(engine.orders(), orders.get(orders.size() - 1).id());
        }
      }
      for (Order order : orders) {
        for (int day = 1; day < DAYS; day++) {
          clock.set(noon(random.nextInt(10) == 0 ? random.nextInt(day) : day));
          var unused = call(engine, order, "e" + day);
        }
      }
      PeriodTotals period =
          BooksVerifier.assertDaysAddUp(engine, FIRST, FIRST.plusDays(DAYS), ZoneOffset.UTC);
      assertThat(period.total().revenue().total().amount())
          .isEqualTo(all(engine).stream().mapToLong(this::revenue).sum());
      BooksVerifier.assertAccountsAddUp(engine, period.total());
      return period;
    }
  }

  private static List<Order> all(OrderingEngine engine) {
    return engine.orders().page(OrderQuery.all(), PageRequest.oldestFirst(1_000)).items();
  }

  private long revenue(Order order) {
    long byCard = order.heldFromProviders().amount();
    return order.payment().paidAt() == null && !writtenOff.contains(order.id())
        ? Math.min(0, byCard)
        : order.heldFromBalance().amount() + byCard;
  }

  private Outcome<?> call(OrderingEngine engine, Order order, String event) {
    OrderId id = order.id();
    String payment = "pi_" + id + "_" + random.nextInt(4) / 3;
    Money amount = Money.of(100L * random.nextInt(1, 4));
    Orders orders = engine.orders();
    Payments payments = engine.payments();
    return switch (random.nextInt(21)) {
      case 0, 1, 2, 3 -> payments.record(id, PaymentEvent.received(payment, amount));
      case 4, 5 -> payments.record(id, PaymentEvent.reversed(payment, event, amount));
      case 6 -> payments.record(id, PaymentEvent.reinstated(payment, event, amount));
      case 7 -> payments.record(id, PaymentEvent.refunded(payment, "re_" + amount, amount));
      case 8 -> payments.record(id, PaymentEvent.refundFailed(payment, "re_" + amount, amount));
      case 9 -> orders.pay(id);
      case 10 -> orders.refundGoodwill(id, amount);
      case 11 -> orders.cancel(id);
      case 12 -> orders.ship(id);
      case 13 -> orders.acceptUnpaid(id);
      case 14, 15, 16 -> writeOff(payments, id);
      case 17 -> orders.waive(id, amount, id + event);
      case 18 -> orders.returnAllUnpaid(id);
      default ->
          orders.grantRefund(
              id,
              NewRefund.empty().item(ReturnedItem.toStock(order.items().get(0).optionId(), 1)),
              newKey());
    };
  }

  private static void shipUnpaid(Orders orders, OrderId id) {
    orders.acceptUnpaid(id).orElseThrow();
    orders.ship(id).orElseThrow();
  }

  private Outcome<?> writeOff(Payments payments, OrderId id) {
    Outcome<?> outcome = payments.writeOff(id);
    if (outcome.isAccepted()) {
      writtenOff.add(id);
    }
    return outcome;
  }
}
