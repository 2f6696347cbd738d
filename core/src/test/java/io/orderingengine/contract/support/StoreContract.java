package io.orderingengine.contract.support;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.SuitePart;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Base class for contract tests. Opens an engine on an empty store before each test. After each
 * test, reopens the store and checks that its rows are consistent.
 *
 * <p>In a suite with the tag {@code rules-in-ci}, only the {@code storage} tests reopen the store,
 * and compare all rows around a refused call. {@code -Dtests.full} restores both checks.
 */
@ExtendWith(LogOnFailureExtension.class)
public abstract class StoreContract extends SuitePart {
  public static final Instant START = Instant.parse("2026-03-01T10:00:00.123456Z");
  public static final Duration UNPAID_FOR = Duration.ofMinutes(30);

  public final ContractClock clock = new ContractClock(START);
  public StoreFixture fixture;
  public OrderingStore store;
  public OrderingEngine engine;
  private boolean checksStorage = true;

  @BeforeEach
  final void chooseStorageChecks(TestInfo test) {
    checksStorage =
        !test.getTags().contains("rules-in-ci")
            || test.getTags().contains("storage")
            || Boolean.getBoolean("tests.full");
  }

  @BeforeEach
  public void open() {
    fixture = newFixture();
    reopen();
  }

  @AfterEach
  public void verifyAndClose() {
    if (checksStorage) {
      reopen();
      StoreInvariants.assertHolds(store);
      engine.close();
    } else {
      engine.close();
      StoreInvariants.assertHolds(store); // a closed JdbiStore connects again
      store.close();
    }
    fixture.close();
  }

  /** Closes the engine, reopens the store, and builds a new engine on the persisted rows. */
  public final void reopen() {
    if (engine != null) {
      engine.close();
    }
    store = fixture.open();
    engine = engine(store, clock);
  }

  public static OrderingEngine engine(OrderingStore store, ContractClock clock) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(store)
        .clock(clock)
        .unpaidOrdersExpireAfter(UNPAID_FOR)
        .events(true)
        .bestSellers(true)
        .build();
  }

  public final UserId user(long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id();
  }

  public final ProductOptionId option(long price, long stock) {
    NewProduct product = NewProduct.of("Acme", "Mug").option("red", Money.of(price), stock);
    return engine.catalog().add(product).orElseThrow().options().get(0).id();
  }

  public final CouponId coupon(long discount, long quantity) {
    return engine.coupons().create(NewCoupon.of(Money.of(discount), quantity)).orElseThrow().id();
  }

  public final IssuedCouponId issued(UserId user, long discount) {
    return engine.coupons().issue(coupon(discount, 1), user).orElseThrow().id();
  }

  public final long stock(ProductOptionId option) {
    return engine.catalog().findOption(option).orElseThrow().stock();
  }

  public final long balance(UserId user) {
    return engine.balances().find(user).orElseThrow().amount().amount();
  }

  public static Checkout cart(UserId user, ProductOptionId option, long quantity) {
    return Checkout.by(user).item(option, quantity);
  }

  /** Records the total amount that the provider has received so far for a payment. */
  public static Order receive(OrderingEngine engine, OrderId order, String paymentId, long total) {
    return TestPayments.receive(engine, order, paymentId, total).orElseThrow();
  }

  /** Runs the expiry task, and returns the number of unpaid orders that it cancelled. */
  public static int expire(OrderingEngine engine) {
    return TestMaintenance.expireOrders(engine);
  }

  /**
   * Deletes the idempotency keys that have reached the given age, and returns how many were
   * deleted.
   */
  public final int purgeKeys(Duration age) {
    return TestMaintenance.purgeKeys(engine, age);
  }

  /** Delivers the pending events, and returns their number. Only the handler may fail. */
  public final int deliverDespiteFailures(Delivery delivery) {
    Set<Throwable> thrown = ConcurrentHashMap.newKeySet();
    Delivery observed =
        Delivery.to(
                event -> {
                  try {
                    delivery.handler().handle(event);
                  } catch (Exception failure) {
                    thrown.add(failure);
                    throw failure;
                  }
                })
            .attempts(delivery.attempts());
    MaintenanceReport report = TestMaintenance.tryDeliverEvents(engine, observed);
    assertThat(report.failures()).allMatch(failure -> thrown.contains(failure.cause()));
    return report.deliveredEvents();
  }

  /**
   * Delivers the pending events to a failing handler, so that the engine delays the next delivery
   * attempt.
   */
  public final void delayEvents() {
    Delivery failing =
        Delivery.to(
            event -> {
              throw new IllegalStateException("the other system is closed");
            });
    assertThat(deliverDespiteFailures(failing)).as("delivered events").isZero();
  }

  /** Inserts a provider payment that was refused for the order, and its pending refund. */
  public final void insertPendingRefund(OrderId order) {
    StoredPayments.refusedPayment(store, order, "wrong", 1, START);
  }

  /** Writes rows of stacked coupons, and of an edit that awaits its payment. */
  public final OrderId editOrderWithTwoCoupons() {
    ProductOptionId mug = option(100, 5);
    Checkout cart = cart(user(100), mug, 1);
    for (int level = 1; level <= 2; level++) {
      NewCoupon coupon = NewCoupon.percent(10, 5).stackLevel(level);
      cart = cart.addClaimedCoupon(engine.coupons().create(coupon).orElseThrow().id());
    }
    OrderId order = engine.orders().checkout(cart).orElseThrow().id();
    engine.orders().edit(order, NewEdit.empty().add(mug, 1), newKey()).orElseThrow();
    return order;
  }

  /** Returns all rows of all tables that have an id column. */
  public final List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    Table.WITH_ID.forEach(table -> rows.addAll(StoreInvariants.rows(store.queries(), table)));
    return rows;
  }

  /** Asserts that the command is rejected with {@code reason}, and that it changes no row. */
  public final void assertRejected(Supplier<? extends Outcome<?>> command, Rejection reason) {
    assertChangesNoRow(
        "rows after the rejection",
        () -> assertThat(command.get()).isEqualTo(Outcome.rejected(reason)));
  }

  /**
   * Asserts that the call throws an {@link InvalidArgumentException} for {@code field} whose
   * message contains all {@code words}, and that it changes no row.
   */
  public final void assertBadArgument(ThrowingCallable call, String field, String... words) {
    assertChangesNoRow(
        "rows after the bad argument",
        () ->
            assertThatThrownBy(call)
                .hasMessageContainingAll(words)
                .isInstanceOfSatisfying(
                    InvalidArgumentException.class,
                    bad -> assertThat(bad.field()).isEqualTo(field)));
  }

  private void assertChangesNoRow(String description, Runnable call) {
    if (!checksStorage) {
      call.run();
      return;
    }
    List<Row> before = rows();
    call.run();
    assertThat(rows()).as(description).isEqualTo(before);
  }
}
