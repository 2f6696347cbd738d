package io.orderingengine.jdbi.query;

import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.report.Reports;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderSnapshot;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.reflect.Proxy;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/**
 * Tests that no query loads many orders with the most items that a cart allows. Each test has new
 * tables. If PostgreSQL has analyzed a reused table while it was empty, it compares each row with
 * each update.
 */
@Tag("everything")
class WideOrdersTest {

  private static final int ORDERS = 24;
  private static final PageRequest ALL = PageRequest.oldestFirst(PageRequest.MAX_SIZE);

  private final AtomicLong mostItems = new AtomicLong();

  @OnEachDatabase
  void pagesEndEarlyAndSkipNoOrder(DatabaseKind kind) {
    try (var tables = new TestDatabase.Supply(kind.dataSource());
        OrderingEngine engine = watched(tables.take().open())) {
      List<OrderId> orders = sell(engine);
      engine.orders().pay(orders.get(3)).orElseThrow();

      assertThat(Page.stream(ALL, page -> engine.orders().page(OrderQuery.all(), page)))
          .extracting(Order::id)
          .isEqualTo(orders);
      assertThat(engine.orders().page(OrderQuery.all(), ALL).items()).hasSize(20);
      assertThat(engine.orders().count(OrderQuery.all(), 100)).isEqualTo(ORDERS);
      assertThat(engine.orders().accounts(orders)).hasSize(ORDERS);
      assertThat(mostItems).hasValue(Keyset.ORDER_ITEMS);
    }
  }

  @OnEachDatabase(POSTGRESQL)
  void choresLoadBoundedBatches(DatabaseKind kind) {
    try (var tables = new TestDatabase.Supply(kind.dataSource());
        OrderingEngine engine = watched(tables.take().open())) {
      List<OrderId> orders = sell(engine);
      Reports reports = engine.reports();
      ZoneId zone = ZoneOffset.UTC;
      LocalDate last = LocalDate.now(zone).plusDays(1);
      LocalDate first = last.minusDays(2);
      Money price = Money.of(Checkout.MAX_ITEMS);

      engine.inBulk(
          orders,
          (bulk, id) -> bulk.ship(id, NewShipment.ofRest(), "" + id),
          (id, outcome) -> outcome.orElseThrow());
      assertThat(Page.stream(ALL, page -> reports.openInvoices(zone, page))).hasSize(ORDERS);
      engine.inBulk(
          orders,
          (bulk, id) -> bulk.recordTransfer(id, "line-" + id, price),
          (id, outcome) -> outcome.orElseThrow());
      orders.forEach(id -> engine.orders().refundGoodwill(id, Money.of(1), "" + id).orElseThrow());

      assertThat(reports.invoices(first, last, zone)).hasSize(2 * ORDERS);
      assertThat(reports.journal(first, last, zone)).hasSizeGreaterThan(ORDERS);
      assertThat(reports.paymentEvents(first, last, zone)).hasSize(ORDERS);
      assertThat(reports.orders(orders)).hasSize(ORDERS);
      assertThat(engine.orders().details(orders)).hasSize(ORDERS);
      assertThat(reports.totals(first, last, zone).days()).hasSize(3);
      assertThat(reports.charges(first, last, zone)).hasSize(3);
      assertThat(reports.taxes(first, last, zone).days()).hasSize(3);
      assertThat(reports.salesByProduct(first, last, zone).options()).hasSize(Checkout.MAX_ITEMS);
      assertThat(engine.audit().drifts()).isEmpty();
      assertThat(mostItems).hasValueLessThanOrEqualTo(Keyset.ORDER_ITEMS);
    }
  }

  private static List<OrderId> sell(OrderingEngine engine) {
    List<CheckoutItem> items = new ArrayList<>();
    engine.inBulk(
        IntStream.range(0, Checkout.MAX_ITEMS).boxed().toList(),
        (bulk, i) -> bulk.addProduct(NewProduct.named("Mug", Money.of(1), ORDERS), "" + i),
        (i, outcome) -> items.add(new CheckoutItem(outcome.orElseThrow().onlyOption().id(), 1)));
    Checkout cart = Checkout.by(ShopFixtures.over(engine).user("Ada", 1_000).id()).items(items);
    return Stream.generate(() -> engine.orders().place(cart).orElseThrow().id())
        .limit(ORDERS)
        .map(id -> engine.orders().acceptUnpaid(id).orElseThrow().id())
        .toList();
  }

  private OrderingEngine watched(OrderingStore store) {
    var watching =
        new ForwardingStore(store) {
          @Override
          public StoreQueries queries() {
            return watched(super.queries());
          }

          @Override
          public <R> R atOneMoment(Function<StoreQueries, R> reads) {
            return super.atOneMoment(queries -> reads.apply(watched(queries)));
          }
        };
    return OrderingEngine.builder().manualMaintenance().store(watching).build();
  }

  private StoreQueries watched(StoreQueries queries) {
    return (StoreQueries)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {StoreQueries.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(queries, arguments);
              Object found = result instanceof OrderSnapshot snapshot ? snapshot.orders() : result;
              if (found instanceof List<?> list) {
                mostItems.accumulateAndGet(
                    list.stream()
                        .mapToLong(row -> row instanceof OrderRows order ? order.items().size() : 0)
                        .sum(),
                    Math::max);
              }
              return result;
            });
  }
}
