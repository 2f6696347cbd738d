package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;

/** Commits a second call in the middle of the first. Both must answer as if one had come first. */
class InterleavedCallsTest {
  private static final Money PRICE = Money.of(100);

  private TransactionalShopFixture shop;
  private OrderingEngine other;
  private Checkout cart;

  private void open(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    other = shop.otherProcess;
    cart = Checkout.by(shop.user(1_000_000)).item(shop.option(1_000).id(), 1);
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private record Pair<T>(Function<OrderingEngine, T> first, Supplier<T> second) {}

  /** Returns the answers of a new pair for each SELECT of the first call. */
  private <T> List<List<T>> beforeEachSelect(Supplier<Pair<T>> pairs) {
    var countdown = new AtomicInteger();
    var second = new AtomicReference<Runnable>();
    DataSource stopping =
        JdbcProxy.statements(
            shop.tables.dataSource(),
            (sql, proceed) -> {
              if (sql.startsWith("SELECT t") && countdown.decrementAndGet() == 0) {
                second.get().run();
              }
              return proceed.call();
            });
    OrderingStore store =
        JdbiStore.of(stopping).sameForAllThreads(true).tablePrefix(shop.tables.prefix()).build();
    List<List<T>> all = new ArrayList<>();
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      for (int point = 1; countdown.get() <= 0; point++) {
        Pair<T> pair = pairs.get();
        var answer = new AtomicReference<T>();
        second.set(() -> answer.set(pair.second.get()));
        countdown.set(point);
        T first = pair.first.apply(engine);
        if (answer.get() != null) {
          all.add(List.of(first, answer.get()));
        }
      }
    }
    assertThat(all).isNotEmpty();
    return all;
  }

  private OrderId placed() {
    return other.orders().place(cart).orElseThrow().id();
  }

  private OrderId paidByCard() {
    OrderId id = placed();
    other.payments().record(id, PaymentEvent.received("pi_" + id, PRICE)).orElseThrow();
    return id;
  }

  private static void assertOneIsAccepted(List<List<Outcome<?>>> answers) {
    assertThat(answers)
        .allSatisfy(pair -> assertThat(pair).filteredOn(Outcome::isAccepted).hasSize(1));
  }

  @OnEachDatabase(H2)
  void webhookIsRecordedWhileTheBalancePays(DatabaseKind kind) {
    open(kind);
    List<List<Outcome<?>>> answers =
        beforeEachSelect(
            () -> {
              OrderId id = placed();
              return new Pair<>(
                  engine -> engine.payments().record(id, PaymentEvent.received("pi_" + id, PRICE)),
                  () -> other.orders().pay(id));
            });

    assertThat(answers).allSatisfy(pair -> assertThat(pair).allMatch(Outcome::isAccepted));
  }

  @OnEachDatabase(H2)
  void oneOfTwoShipmentsIsRejected(DatabaseKind kind) {
    open(kind);
    assertOneIsAccepted(
        beforeEachSelect(
            () -> {
              OrderId id = other.orders().checkout(cart).orElseThrow().id();
              return new Pair<>(
                  engine -> engine.orders().ship(id, NewShipment.ofRest(), "a" + id),
                  () -> other.orders().ship(id, NewShipment.ofRest(), "b" + id));
            }));
  }

  @OnEachDatabase(H2)
  void refundIsEitherManualOrStoreCredit(DatabaseKind kind) {
    open(kind);
    assertOneIsAccepted(
        beforeEachSelect(
            () -> {
              OrderId id = paidByCard();
              other.orders().cancel(id).orElseThrow();
              long refund = other.payments().pendingRefunds(id).get(0).id();
              return new Pair<>(
                  engine -> engine.payments().recordManualRefund(refund),
                  () -> other.payments().settleAsStoreCredit(refund, "k" + id));
            }));
  }

  @OnEachDatabase(H2)
  void secondPayerWithACouponLearnsThatTheOrderIsPaid(DatabaseKind kind) {
    open(kind);
    List<List<Outcome<?>>> answers =
        beforeEachSelect(
            () -> {
              OrderId id = placed();
              var code = shop.coupon(1);
              return new Pair<>(
                  engine -> engine.orders().payWithCoupon(id, code, "a" + id),
                  () -> other.orders().payWithCoupon(id, code, "b" + id));
            });

    assertThat(answers)
        .allSatisfy(
            pair -> assertThat(pair.get(0).rejection()).get().isInstanceOf(NotPayable.class));
  }

  @OnEachDatabase(H2)
  void findShowsTheStateBeforeOrAfterAWonDispute(DatabaseKind kind) {
    open(kind);
    List<List<OrderState>> answers =
        beforeEachSelect(
            () -> {
              OrderId id = paidByCard();
              other
                  .payments()
                  .record(id, PaymentEvent.reversed("pi_" + id, "dp", PRICE))
                  .orElseThrow();
              var won = PaymentEvent.reinstated("pi_" + id, "won", PRICE);
              return new Pair<>(
                  engine -> engine.orders().find(id).orElseThrow().state(),
                  () -> other.payments().record(id, won).orElseThrow().state());
            });

    assertThat(answers)
        .allSatisfy(
            pair ->
                assertThat(pair.get(0))
                    .isIn(OrderState.PAYMENT_REVERSED, OrderState.AWAITING_SHIPMENT));
  }

  @OnEachDatabase
  void secondCancellationDoesNotReleaseTheOnlyClaimAgain(DatabaseKind kind) {
    open(kind);
    OrderId id = other.orders().place(cart.claimCoupon(shop.coupon(1))).orElseThrow().id();
    OrderingStore overtaken =
        new ForwardingStore(shop.tables.open()) {
          @Override
          public void commit(Changes changes) {
            other.orders().cancel(id).orElseThrow();
            super.commit(changes);
          }
        };

    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(overtaken).build()) {
      assertThat(engine.orders().cancel(id).rejection()).isPresent();
    }
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void cartsOfOneUserDoNotDeadlockIfOnlyOneHasMetadata(DatabaseKind kind) {
    open(kind);
    List<Checkout> carts = List.of(cart, cart.metadata("gift", "yes"));

    for (int round = 0; round < 50; round++) {
      assertThat(
              ConcurrentCallers.run(
                  2, i -> shop.inTransaction(() -> shop.engine.orders().checkout(carts.get(i)))))
          .allMatch(Outcome::isAccepted);
    }
  }

  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void changesWithReasonsLockTheOrderBeforeTheyReferenceIt(DatabaseKind kind) {
    open(kind);
    List<String> sent = new ArrayList<>();
    DataSource recording =
        JdbcProxy.statements(
            shop.tables.dataSource(),
            (sql, proceed) -> {
              sent.add(sql);
              return proceed.call();
            });
    String prefix = shop.tables.prefix();
    OrderingStore store =
        JdbiStore.of(recording).sameForAllThreads(true).tablePrefix(prefix).build();

    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      engine.orders().withReason("asked by phone").cancel(placed()).orElseThrow();
    }

    assertThat(String.join("\n", sent))
        .containsSubsequence(
            "UPDATE " + prefix + "order ", "INSERT INTO " + prefix + "order_reason");
  }
}
