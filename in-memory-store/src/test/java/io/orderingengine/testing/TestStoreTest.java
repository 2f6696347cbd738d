package io.orderingengine.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.user.User;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks how each injected fault appears to a caller of the engine. */
@ExtendWith(OrderingEngineExtension.class)
final class TestStoreTest {
  private final TestShop shop;
  private final TestStore store;
  private final Orders orders;
  private final User ada;
  private final ProductOption mug;
  private final Checkout cart;

  TestStoreTest(TestShop shop) {
    this.shop = shop;
    store = shop.store();
    orders = shop.engine().orders();
    ada = shop.user("Ada", 10_000);
    mug = shop.product("Mug", 1_000, 5);
    cart = Checkout.by(ada.id()).item(mug.id(), 1);
  }

  private static void assertFails(Class<? extends Throwable> type, ThrowingCallable call) {
    assertThatExceptionOfType(Throwable.class)
        .isThrownBy(call)
        .satisfies(thrown -> assertThat(thrown.getClass()).isEqualTo(type));
  }

  @Test
  void onlyTheChosenCommitFails() {
    store.failCommit(2);
    orders.checkout(cart).orElseThrow();
    assertFails(StoreException.class, () -> orders.checkout(cart));
    assertThat(shop.stock(mug)).isEqualTo(4);
    orders.checkout(cart).orElseThrow();
    assertThat(shop.balance(ada)).isEqualTo(8_000);
  }

  @Test
  void onlyTheChosenReadFails() {
    store.failRead(2);
    store.failRead(3);
    assertThat(shop.stock(mug)).isEqualTo(5);
    assertFails(StoreException.class, () -> shop.stock(mug));
    assertFails(StoreException.class, () -> orders.checkout(cart));
    assertThat(shop.stock(mug)).isEqualTo(5);
  }

  @Test
  void asyncCallFailsWhenCommitFails() {
    store.failCommit(1);
    CompletionStage<Outcome<Order>> buying = orders.checkoutAsync(cart);
    assertThatExceptionOfType(CompletionException.class)
        .isThrownBy(() -> buying.toCompletableFuture().join())
        .withCauseExactlyInstanceOf(StoreException.class);
  }

  @Test
  void retryAfterLostResponseReturnsCommittedOrder() {
    store.loseAnswer(1);
    assertFails(OutcomeUnknownException.class, () -> orders.checkout(cart, "cart-17"));
    assertThat(shop.stock(mug)).isEqualTo(4);
    Order order = orders.checkout(cart, "cart-17").orElseThrow();
    assertThat(orders.forUser(ada.id()).findByKey("cart-17")).contains(order);
    assertThat(shop.stock(mug)).isEqualTo(4);
  }

  @Test
  void everyCallFailsDuringOutage() {
    store.goDown();
    for (int i = 0; i < 3; i++) {
      assertFails(StoreUnavailableException.class, () -> orders.checkout(cart));
      assertFails(StoreUnavailableException.class, () -> shop.stock(mug));
      assertFails(StoreUnavailableException.class, () -> shop.engine().audit());
    }
    store.recover();
    assertThat(orders.checkout(cart).isAccepted()).isTrue();
    assertThat(shop.stock(mug)).isEqualTo(4);
  }

  /**
   * The test store skips the backoff. Otherwise, each call would take three seconds for its 100
   * attempts.
   */
  @Test
  void backoffIsSkippedDuringSimulatedOutage() {
    store.goDown();
    long start = System.nanoTime();
    for (int i = 0; i < 10; i++) {
      assertFails(StoreUnavailableException.class, () -> orders.checkout(cart));
    }
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(25));
  }

  @Test
  void storeThrowsSuppliedExceptionWhenSetToFailAllCalls() {
    store.failAll(StoreTimeoutException::new);
    assertFails(StoreTimeoutException.class, () -> orders.checkout(cart));
    store.failAll(message -> new OutcomeUnknownException(message, null));
    assertFails(OutcomeUnknownException.class, () -> orders.checkout(cart));
    store.recover();
    assertThat(shop.stock(mug)).isEqualTo(5);
  }

  @Test
  void otherCommandsRunWhileCommitIsStalled() {
    Stall stall = store.stallCommit(1);
    CompletionStage<Outcome<Order>> buying = orders.checkoutAsync(cart);
    stall.awaitCall();
    shop.engine().catalog().setForSale(mug.id(), false).orElseThrow();
    stall.release();
    assertThat(buying.toCompletableFuture().join())
        .isEqualTo(Outcome.rejected(new NotForSale(mug.id())));
  }

  @Test
  void closingTheShopReleasesAStalledCall() {
    Stall stall = store.stallRead(1);
    CompletionStage<Outcome<Order>> buying = orders.checkoutAsync(cart);
    stall.awaitCall();
    shop.close();
    assertThat(buying.toCompletableFuture().join().isAccepted()).isTrue();
  }

  @Test
  void scheduledFaultsAreClearedOnRecovery() {
    store.failCommit(1);
    store.failRead(1);
    store.recover();
    assertThat(orders.checkout(cart).isAccepted()).isTrue();
  }

  @Test
  void faultCannotBeScheduledForCallNumberZero() {
    assertFails(InvalidArgumentException.class, () -> store.failCommit(0));
    assertThat(List.of(shop.stock(mug), shop.balance(ada))).isEqualTo(List.of(5L, 10_000L));
  }
}
