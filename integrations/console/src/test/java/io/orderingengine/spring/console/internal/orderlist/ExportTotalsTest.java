package io.orderingengine.spring.console.internal.orderlist;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the exported orders add up to the report after random steps. {@code -Dexport.from}
 * selects the first seed, and {@code -Dexport.seeds} their number.
 */
final class ExportTotalsTest {
  private static final LocalDate FIRST_DAY = LocalDate.of(2026, 3, 1);

  private enum Step {
    RECEIVE,
    PAY_FROM_BALANCE,
    ACCEPT,
    SHIP_ONE,
    SHIP_REST,
    TAKE_BACK,
    REFUND,
    WAIVE,
    REFUND_MANUALLY,
    DASHBOARD_REFUND,
    FAILED_REFUND,
    REVERSE,
    REINSTATE,
    WRITE_OFF,
    RETURN_UNPAID,
    CANCEL
  }

  /** Sequences that random steps rarely form. Each order starts with one of them. */
  private static final List<List<Step>> OPENINGS =
      List.of(
          List.of(),
          List.of(Step.RECEIVE),
          List.of(Step.RECEIVE, Step.SHIP_REST),
          List.of(Step.PAY_FROM_BALANCE),
          List.of(Step.ACCEPT, Step.WAIVE),
          List.of(Step.ACCEPT, Step.SHIP_REST, Step.WRITE_OFF),
          List.of(Step.ACCEPT, Step.SHIP_ONE, Step.SHIP_ONE, Step.TAKE_BACK, Step.TAKE_BACK));

  private static final List<List<Step>> SEQUELS =
      List.of(
          List.of(),
          List.of(),
          List.of(Step.REINSTATE),
          List.of(Step.REVERSE, Step.RECEIVE),
          List.of(Step.REVERSE, Step.PAY_FROM_BALANCE),
          List.of(Step.DASHBOARD_REFUND, Step.RECEIVE));

  @Test
  @Tag("everything")
  void exportAddsUpToTheReport() throws Exception {
    long first = Long.getLong("export.from", 0);
    for (long seed = first; seed < first + Long.getLong("export.seeds", 20); seed++) {
      var shop = new RandomShop(seed);
      for (int i = 0; i < 8; i++) {
        shop.addOrder();
        assertThat(shop.exported()).as("seed %s: %s", seed, shop.log).isEqualTo(shop.reported());
      }
    }
  }

  private static final class RandomShop {
    final List<String> log = new ArrayList<>();
    private final OrderingStore store = InMemoryStore.create();
    private final ConsoleFixture console = new ConsoleFixture(store);
    private final Orders orders = console.engine.orders();
    private final Payments payments = console.engine.payments();
    private final ProductOptionId mug = console.mug(500);
    private final Random random;
    private int keys;

    RandomShop(long seed) {
      random = new Random(seed);
    }

    void addOrder() {
      Money charge = Money.of(101L * random.nextInt(2));
      Checkout cart =
          Checkout.by(console.customer("Ada", 10_000))
              .item(mug, 2)
              .addCharge(mug, charge)
              .addFee(Money.of(300L * random.nextInt(2)))
              .fromBalance(Money.of(400L * random.nextInt(2)));
      OrderId id =
          (random.nextInt(8) == 0
                  ? orders.checkout(Checkout.by(cart.userId()).item(mug, 2))
                  : orders.place(
                      charge.isPositive() ? cart : cart.tax(TaxRates.percentIncluded(19))))
              .orElseThrow()
              .id();
      log.clear();
      log.add(cart.toString());
      pick(OPENINGS).forEach(step -> take(step, id));
      if (random.nextBoolean() && !log.toString().contains("ACCEPT")) {
        markAsImported(id);
      }
      pick(SEQUELS).forEach(step -> take(step, id));
      for (int i = random.nextInt(3) * random.nextInt(5); i > 0; i--) {
        take(pick(List.of(Step.values())), id);
      }
    }

    private <T> T pick(List<T> values) {
      return values.get(random.nextInt(values.size()));
    }

    /** The import stores an order at version 1, even if the order is paid or shipped. */
    private void markAsImported(OrderId id) {
      OrderRow row = Objects.requireNonNull(store.queries().find(Table.ORDERS, id.value()));
      var imported =
          new OrderRow(
              row.id(),
              row.userId(),
              row.issuedCouponId(),
              row.orderDate(),
              row.status(),
              row.totalAmount(),
              row.discountAmount(),
              row.paymentAmount(),
              row.externalId(),
              row.expiresAt(),
              /* version= */ 1,
              row.createdAt(),
              row.modifiedAt(),
              row.shippedAt(),
              row.feeAmount(),
              row.balanceAmount(),
              row.otherRefunds(),
              row.outsideAmount(),
              row.isShared(),
              row.acceptedAt(),
              row.keptAmount(),
              row.chosenBalanceAmount(),
              row.deductedAmount(),
              row.settledAmount(),
              row.couponId(),
              row.isExpired(),
              row.ownDiscount(),
              row.openPayments(),
              row.holds(),
              row.termDays(),
              null,
              null,
              null,
              null,
              null);
      store.commit(Changes.builder().update(Table.ORDERS, row, imported).build());
      log.add("imported");
    }

    private void take(Step step, OrderId id) {
      console.advanceTime(Duration.ofMinutes(random.nextInt(2)));
      Money amount = Money.of(pick(List.of(100L, 300L, 600L, 1_000L)));
      if (run(step, orders.find(id).orElseThrow(), amount).isAccepted()) {
        log.add(step + " " + amount);
      }
    }

    private Outcome<?> run(Step step, Order order, Money amount) {
      OrderId id = order.id();
      String key = "k" + keys++;
      String card = "card of " + id;
      Money due = order.toPay().isPositive() ? order.toPay() : amount;
      return switch (step) {
        case RECEIVE ->
            payments.record(
                id,
                PaymentEvent.received(
                    payments.history(id).isEmpty() ? card : key,
                    random.nextInt(5) == 0 ? amount : due));
        case PAY_FROM_BALANCE -> orders.pay(id);
        case ACCEPT -> orders.acceptUnpaid(id);
        case SHIP_ONE -> orders.ship(id, NewShipment.of(mug, 1).alreadyLeft(), key);
        case SHIP_REST -> orders.ship(id);
        case TAKE_BACK ->
            orders.grantRefund(
                id,
                NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
                UUID.randomUUID().toString());
        case REFUND -> orders.refundGoodwill(id, amount);
        case WAIVE -> orders.waive(id, id + "-" + order.version());
        case REFUND_MANUALLY ->
            payments.recordManualRefund(
                console.engine.payments().pendingRefunds(order.id()).stream()
                    .mapToLong(refund -> refund.id())
                    .findFirst()
                    .orElse(Long.MAX_VALUE));
        case DASHBOARD_REFUND ->
            payments.record(id, PaymentEvent.refunded(card, "re" + id, amount));
        case FAILED_REFUND ->
            payments.record(id, PaymentEvent.refundFailed(card, "re" + id, amount));
        case REVERSE -> payments.record(id, PaymentEvent.reversed(card, key, amount));
        case REINSTATE -> payments.record(id, PaymentEvent.reinstated(card, key, amount));
        case WRITE_OFF -> payments.writeOff(id);
        case RETURN_UNPAID -> orders.returnUnpaid(id);
        case CANCEL -> orders.cancel(id);
      };
    }

    List<Money> exported() throws Exception {
      ExportedTable file = ExportedTable.of(console, "orders.csv");
      return Stream.of(
              "Sales",
              "Refunded",
              "Chargebacks and corrections",
              "Recovered",
              "Revenue",
              "Charges collected",
              "Charges refunded",
              "Not allocated to items",
              "Tax in revenue")
          .map(title -> Money.of(file.sum(title)))
          .toList();
    }

    List<Money> reported() throws Exception {
      Totals totals =
          console.engine.reports().totals(FIRST_DAY, FIRST_DAY.plusDays(1), ZoneOffset.UTC).total();
      Charges charges =
          console
              .engine
              .reports()
              .charges(FIRST_DAY, FIRST_DAY.plusDays(1), ZoneOffset.UTC)
              .values()
              .stream()
              .reduce(Charges.ZERO, Charges::plus);
      return List.of(
          totals.sales().total(),
          totals.refunds().total(),
          totals.chargebacks(),
          totals.recovered().total(),
          totals.revenue().total(),
          charges.collected(),
          charges.refunded(),
          charges.unallocated(),
          Money.of(ExportedTable.of(console, "taxes.csv").sum("Tax")));
    }
  }
}
