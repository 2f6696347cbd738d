package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotApplicable;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a checkout reads beyond its own keys, and the cache that saves those reads. */
class LaterReadsTest {
  private static final CouponId CODE = CouponId.of(7);

  private final List<EndedCommand> ended = new CopyOnWriteArrayList<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final AtomicInteger conflicts = new AtomicInteger();
  private volatile OrderingStore rows = InMemoryStore.create();
  private OrderingEngine engine;
  private OrderingEngine other;
  private Product mug;

  /** Opens a recorded engine, and fills the shop through another one. */
  private void open(boolean isGrouped) {
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(recorded(OrderingStore.class, () -> rows))
            .grouping(isGrouped ? Grouping.of(1, 1_000) : Grouping.none())
            .listener(
                new EngineListener() {
                  @Override
                  public void commandEnded(EndedCommand command) {
                    ended.add(command);
                  }
                })
            .build();
    fill(false);
  }

  private void fill(boolean excludesMug) {
    other =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(rows)
            .clock(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
            .build();
    mug =
        other
            .catalog()
            .add(NewProduct.of("Acme", "Mug").option("red", Money.of(100), 50))
            .orElseThrow();
    other.catalog().limitPerCustomer(List.of(red()), 1).orElseThrow();
    NewCoupon code = NewCoupon.percent(10, 50).id(CODE).validFor(Duration.ofDays(36_000));
    List<ProductId> mugs = List.of(mug.id());
    other
        .coupons()
        .create(excludesMug ? code.exceptProducts(mugs) : code.forProducts(mugs))
        .orElseThrow();
  }

  private <T> T recorded(Class<T> type, Supplier<T> target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("queries")) {
                return recorded(StoreQueries.class, () -> rows.queries());
              }
              if (Set.of("read", "couponProducts").contains(method.getName())) {
                calls.add(method.getName());
              }
              if (method.getName().equals("commit") && conflicts.getAndDecrement() > 0) {
                throw new StoreConflictException("planted");
              }
              try {
                return method.invoke(target.get(), arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  @AfterEach
  void close() {
    engine.close();
    other.close();
  }

  private ProductOptionId red() {
    return mug.options().get(0).id();
  }

  private Checkout cart() {
    UserId user = other.users().register(NewUser.named("Ada")).orElseThrow().id();
    return Checkout.by(user).item(red(), 1).claimCoupon(CODE);
  }

  private List<String> readsOf(Checkout cart) {
    calls.clear();
    assertThat(engine.orders().place(cart, "key").orElseThrow().toPay()).isEqualTo(Money.of(90));
    return calls;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void attemptsCountConflictsButNotLaterReads(boolean isGrouped) {
    open(isGrouped);
    conflicts.set(5);
    engine.orders().place(cart()).orElseThrow();
    engine.orders().place(cart()).orElseThrow();

    assertThat(ended).extracting(EndedCommand::attempts).containsExactly(6, 1);
  }

  @Test
  void limitAndProductsShareOneLaterReadAndThenNeedNone() {
    open(true);
    assertThat(readsOf(cart())).containsExactly("read", "couponProducts", "read");
    assertThat(readsOf(cart())).containsExactly("read");

    Checkout cart = cart();
    IssuedCouponId unseen = other.coupons().issue(CODE, cart.userId()).orElseThrow().id();
    assertThat(readsOf(cart.coupon(unseen))).containsExactly("read", "read");
  }

  @Test
  void cachedOptionHidesNoChangeOfItsLimit() {
    open(true);
    Checkout cart = cart().removeCoupon();
    engine.orders().place(cart).orElseThrow();
    other.catalog().liftLimit(List.of(red())).orElseThrow();
    engine.orders().place(cart).orElseThrow();
    other.catalog().limitPerCustomer(List.of(red()), 1).orElseThrow();

    assertThat(engine.orders().place(cart).rejection())
        .contains(new CustomerLimitReached(red(), 1, 0));
  }

  /** A test that deletes all rows can create an equal coupon row with another list. */
  @Test
  void cachedListIsNotUsedForAnotherCouponWithTheSameId() {
    open(true);
    engine.orders().place(cart()).orElseThrow();
    other.close();
    rows = InMemoryStore.create();
    fill(true);

    assertThat(engine.orders().place(cart()).rejection())
        .containsInstanceOf(CouponNotApplicable.class);
  }
}
