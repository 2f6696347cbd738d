package com.example.shop;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NothingToHold;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.Reports;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * Customers order and pay, staff hold their orders, and two warehouses poll, all at once. One of
 * them ships in bulk.
 */
final class HoldsScenario {
  private static final String REVIEW = "review";

  private final OrderingEngine engine;
  private final Orders orders;
  private final Consumer<Runnable> transaction;
  private final ShopFixtures shop;
  private final ProductOptionId vase;
  private final OrderQuery ofVase;
  private final Set<OrderId> held = ConcurrentHashMap.newKeySet();
  private final Set<OrderId> rolledBack = ConcurrentHashMap.newKeySet();

  /** Creates a scenario whose every step runs in one of these transactions. */
  HoldsScenario(OrderingEngine engine, Consumer<Runnable> transaction) {
    this.engine = engine;
    this.transaction = transaction;
    orders = engine.orders();
    shop = ShopFixtures.over(engine);
    vase = shop.product("Vase", 100, 1_000).id();
    ofVase = OrderQuery.all().withOption(vase);
  }

  void run(int customers) {
    List<Checkout> carts = Stream.generate(this::cart).limit(customers).toList();
    whilePolling(IntStream.range(0, customers).mapToObj(i -> () -> buy(carts.get(i), i % 4)));

    assertThat(held).hasSizeGreaterThanOrEqualTo(customers / 4);
    assertThat(all()).hasSize(customers).allSatisfy(this::assertShippedUnlessHeld);
    assertThat(rolledBack.stream().flatMap(id -> orders.history(id).stream()))
        .extracting(OrderHistoryEntry::type)
        .isNotEmpty()
        .doesNotContain(OrderHistoryType.HOLD_PLACED);

    whilePolling(held.stream().map(id -> () -> call(() -> orders.releaseHold(id, REVIEW))));

    held.clear();
    assertThat(all()).allSatisfy(this::assertShippedUnlessHeld);
    Checkout onTerms = cart();
    transaction.accept(() -> sellOnTermsAndReport(onTerms, customers + 1));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private Checkout cart() {
    return Checkout.by(shop.user("Customer", 0).id()).item(vase, 1);
  }

  private void buy(Checkout cart, int kind) {
    if (kind == 0) {
      rollBack(() -> orders.place(cart.hold(REVIEW)));
    }
    Order order = call(() -> orders.place(kind == 0 ? cart.hold(REVIEW) : cart)).orElseThrow();
    OrderId id = order.id();
    PaymentEvent payment = PaymentEvent.received("pi_" + id, order.toPay());
    Runnable pay = () -> call(() -> engine.payments().record(id, payment)).orElseThrow();
    switch (kind) {
      case 0 -> {
        held.add(id);
        pay.run();
      }
      case 1 -> atOnce(List.of(pay, () -> hold(id)));
      case 2 -> {
        pay.run();
        hold(id);
      }
      default -> {
        rolledBack.add(id);
        atOnce(List.of(pay, () -> rollBack(() -> orders.hold(id, REVIEW))));
      }
    }
  }

  private void hold(OrderId id) {
    Outcome<Order> outcome = call(() -> orders.hold(id, REVIEW));
    if (outcome.isAccepted()) {
      held.add(id);
    } else {
      assertThat(outcome.rejection()).containsInstanceOf(NothingToHold.class);
    }
  }

  /** Each attempt has a new key, so that only the order's state prevents a second parcel. */
  private void poll() {
    for (Order order : ready()) {
      assertShippedOrOvertaken(
          call(() -> orders.ship(order.id(), parcel(), UUID.randomUUID().toString())));
    }
  }

  private void pollInBulk() {
    List<Order> ready = ready();
    transaction.accept(
        () ->
            engine.inBulk(
                ready,
                (bulk, order) -> bulk.ship(order.id(), parcel(), UUID.randomUUID().toString()),
                (order, outcome) -> assertShippedOrOvertaken(outcome)));
  }

  private List<Order> ready() {
    return orders.readyToShip(ofVase, PageRequest.oldestFirst(100)).items();
  }

  private NewShipment parcel() {
    return NewShipment.of(vase, 1).ifReady();
  }

  private static void assertShippedOrOvertaken(Outcome<?> outcome) {
    outcome
        .rejection()
        .map(Rejection::code)
        .ifPresent(code -> assertThat(code).isIn("ORDER_ON_HOLD", "NOT_SHIPPABLE"));
  }

  private void whilePolling(Stream<Runnable> work) {
    var isDone = new AtomicBoolean();
    List<Runnable> warehouses =
        Stream.<Runnable>of(this::poll, this::pollInBulk)
            .<Runnable>map(
                poll ->
                    () -> {
                      while (!isDone.get()) {
                        poll.run();
                      }
                    })
            .toList();
    CompletableFuture<Void> polls = start(() -> atOnce(warehouses));
    try {
      atOnce(work.toList());
    } finally {
      isDone.set(true);
    }
    polls.join();
    poll();
  }

  private void assertShippedUnlessHeld(Order order) {
    boolean isHeld = held.contains(order.id());
    assertThat(order.state()).isEqualTo(isHeld ? OrderState.ON_HOLD : OrderState.SHIPPED);
    assertThat(order.holds()).hasSize(isHeld ? 1 : 0);
    assertThat(orders.details(order.id()).orElseThrow().shipments()).hasSize(isHeld ? 0 : 1);
  }

  /** The reports include the sale and the invoice that this transaction has not yet committed. */
  private void sellOnTermsAndReport(Checkout cart, int invoices) {
    OrderId id = orders.place(cart).orElseThrow().id();
    orders.acceptOnTerms(id, 30).orElseThrow();
    orders.ship(id).orElseThrow();
    Reports reports = engine.reports();
    LocalDate first = LocalDate.now(UTC).minusDays(1);
    LocalDate last = first.plusDays(2);
    List<OrderId> ids = all().stream().map(Order::id).toList();

    assertThat(reports.invoices(first, last, UTC).filter(each -> ids.contains(each.orderId())))
        .hasSize(invoices);
    assertThat(reports.openInvoices(UTC, PageRequest.newestFirst(100)).items())
        .filteredOn(each -> each.order().id().equals(id))
        .singleElement()
        .satisfies(open -> assertThat(open.dueOn()).isEqualTo(open.issuedOn().plusDays(30)));

    shop.payByCard(id);
    ProductSales sales = reports.salesByProduct(first, last, UTC);
    assertThat(sales.options().get(vase).unitsSold()).isEqualTo(invoices);
    assertThat(sales.options().get(vase).gross()).isEqualTo(Money.of(100).times(invoices));
    assertThat(sales.total().gross())
        .isEqualTo(reports.totals(first, last, UTC).total().revenue().total());
  }

  private List<Order> all() {
    return orders.page(ofVase, PageRequest.oldestFirst(100)).items();
  }

  private <T> Outcome<T> call(Supplier<Outcome<T>> command) {
    var outcome = new AtomicReference<Outcome<T>>();
    transaction.accept(() -> outcome.set(command.get()));
    return outcome.get();
  }

  private void rollBack(Supplier<Outcome<Order>> command) {
    call(
        () -> {
          Outcome<Order> outcome = command.get();
          TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
          return outcome;
        });
  }

  private static void atOnce(List<Runnable> tasks) {
    var ready = new Phaser(tasks.size());
    tasks.stream()
        .map(
            task ->
                start(
                    () -> {
                      ready.arriveAndAwaitAdvance();
                      task.run();
                    }))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private static CompletableFuture<Void> start(Runnable task) {
    return CompletableFuture.runAsync(task, each -> new Thread(each).start())
        .orTimeout(2, TimeUnit.MINUTES);
  }
}
