package io.orderingengine.engine;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the bytes that reading one large order allocates, at two sizes. Ten times the input may
 * cost fourteen times as much, which a quadratic part exceeds. The in-memory store runs every query
 * on the caller's thread.
 */
@Tag("everything")
class GrowthTest {
  private static final LocalDate DAY = LocalDate.of(2026, 3, 1);

  @Test
  void orderWithManyPayments() {
    assertLinear(50, Shop::payInInstalments, Shop::history, Shop::reports);
  }

  @Test
  void largeOrderWithReductionsAndAFullReturn() {
    assertLinear(100, Shop::returnAllItems, Shop::details, Shop::reports);
  }

  private interface Filler {
    void fill(Shop shop, int size);
  }

  private static void assertLinear(
      int size, Filler filler, Function<Shop, Object> page, Function<Shop, Object> report) {
    var small = new Shop();
    var large = new Shop();
    try (small.engine;
        large.engine) {
      filler.fill(small, size);
      filler.fill(large, 10 * size);
      List<Double> ratios =
          List.of(page, report).stream()
              .map(read -> ratio(() -> read.apply(large), () -> read.apply(small)))
              .toList();
      assertThat(ratios)
          .as("the growth of the page and of the reports")
          .allMatch(each -> each < 14);
    }
  }

  /** Reads the large order first, so that the compiler has seen the same code for both. */
  private static double ratio(Supplier<Object> large, Supplier<Object> small) {
    long unused = bytes(large);
    long more = bytes(large);
    long fewer = bytes(small);
    System.out.printf("%,d bytes, and %,d at ten times the size%n", fewer, more);
    return (double) more / fewer;
  }

  private static long bytes(Supplier<Object> read) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThat(read.get()).isNotNull();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  /** A shop with one order. */
  private static final class Shop {
    final OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .clock(Clock.fixed(DAY.atStartOfDay(UTC).toInstant(), UTC))
            .build();
    private final Checkout cart =
        Checkout.by(
                engine
                    .users()
                    .register(NewUser.named("Ada").openingBalance(Money.of(1_000_000)))
                    .orElseThrow()
                    .id())
            .tax(TaxRates.percentIncluded(19));
    private OrderId order;

    private ProductOptionId option(long price) {
      NewProduct product = NewProduct.named("Mug", Money.of(price), 1);
      return engine.catalog().add(product).orElseThrow().onlyOption().id();
    }

    /** The last refund makes the reports replay the order. */
    void payInInstalments(int payments) {
      order = engine.orders().place(cart.item(option(payments), 1)).orElseThrow().id();
      for (int i = 0; i < payments; i++) {
        var instalment = PaymentEvent.received("card-" + i, Money.of(1));
        engine.payments().withReason("instalment").record(order, instalment).orElseThrow();
      }
      engine.orders().refundGoodwill(order, Money.of(1)).orElseThrow();
    }

    void returnAllItems(int items) {
      Checkout all = cart;
      NewRefund reductions = NewRefund.empty();
      NewRefund returns = NewRefund.empty();
      for (int i = 0; i < items; i++) {
        ProductOptionId option = option(100);
        all = all.item(option, 1);
        reductions = reductions.addReduction(option, Money.of(10));
        returns = returns.item(ReturnedItem.toStock(option, 1));
      }
      order = engine.orders().checkout(all).orElseThrow().id();
      engine.orders().grantRefund(order, reductions, "reductions").orElseThrow();
      engine.orders().grantRefund(order, returns, "returns").orElseThrow();
    }

    Object history() {
      return engine.orders().history(order);
    }

    Object details() {
      return engine.orders().details(order).orElseThrow();
    }

    Object reports() {
      return List.of(
          engine.reports().totals(DAY, DAY, UTC),
          engine.reports().taxes(DAY, DAY, UTC),
          engine.reports().salesByProduct(DAY, DAY, UTC),
          engine.reports().invoices(DAY, DAY, UTC).toList(),
          engine.reports().journal(DAY, DAY, UTC).toList());
    }
  }
}
