package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Tests how long a command in the application's transaction waits for a locked row. */
@Tag("everything")
class JoinedLockWaitsTest {
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private TransactionalShopFixture shop;

  @AfterEach
  void close() {
    shop.close();
  }

  private Outcome<Order> buy(UserId user, ProductOption... options) {
    Checkout cart = Checkout.by(user);
    for (ProductOption option : options) {
      cart = cart.item(option.id(), 1);
    }
    return shop.engine.orders().checkout(cart);
  }

  private static void assertStillWaitsAfter(Duration time, CompletableFuture<?> call) {
    assertThatThrownBy(() -> call.get(time.toMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
  }

  @OnEachDatabase
  void commandWaitsUntilTheRowIsFree(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ProductOption mug = shop.option(5);
    UserId ada = shop.user(100);
    UserId bob = shop.user(100);
    CompletableFuture<Outcome<Order>> second =
        shop.inTransaction(
            () -> {
              buy(ada, mug).orElseThrow();
              CompletableFuture<Outcome<Order>> waiting = shop.concurrently(() -> buy(bob, mug));
              assertStillWaitsAfter(Duration.ofMillis(2_500), waiting);
              return waiting;
            });
    assertThat(second).succeedsWithin(MAX_WAIT).matches(Outcome::isAccepted);
  }

  @OnEachDatabase
  void lockWaitEndsAtCommandTimeout(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind, Duration.ofSeconds(2), UnaryOperator.identity());
    assertTimesOutAfter(Duration.ofSeconds(2));
  }

  @OnEachDatabase
  void lockWaitEndsAtExplicitLockTimeout(DatabaseKind kind) {
    shop =
        new TransactionalShopFixture(
            kind, LONG_TIMEOUT, store -> store.lockTimeout(Duration.ofSeconds(1)));
    assertTimesOutAfter(Duration.ofSeconds(1));
  }

  private void assertTimesOutAfter(Duration timeout) {
    ProductOption mug = shop.option(5);
    ProductOption cup = shop.option(5);
    UserId bob = shop.user(100);
    shop.inTransaction(
        () -> {
          shop.engine.catalog().adjustStock(mug.id(), 1).orElseThrow();
          CompletableFuture<Outcome<Order>> fallback =
              shop.concurrently(
                  () -> {
                    long start = System.nanoTime();
                    assertThatThrownBy(() -> buy(bob, mug))
                        .isInstanceOf(StoreTimeoutException.class);
                    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(timeout);
                    return buy(bob, cup);
                  });
          return assertThat(fallback).succeedsWithin(MAX_WAIT).matches(Outcome::isAccepted);
        });
  }

  @OnEachDatabase
  void deadlockEndsLongBeforeTheCommandTimeout(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    List<ProductOption> options = List.of(shop.option(5), shop.option(5));
    List<CompletableFuture<Void>> firstLockTaken =
        List.of(new CompletableFuture<>(), new CompletableFuture<>());
    List<CompletableFuture<Boolean>> won = new ArrayList<>();
    for (int first : List.of(0, 1)) {
      UserId user = shop.user(200);
      won.add(
          shop.concurrently(
                  () -> {
                    buy(user, options.get(first)).orElseThrow();
                    firstLockTaken.get(first).complete(null);
                    firstLockTaken.get(1 - first).orTimeout(1, TimeUnit.MINUTES).join();
                    return buy(user, options.get(1 - first)).isAccepted();
                  })
              .exceptionally(
                  failure -> {
                    assertThat(failure).hasCauseInstanceOf(HostTransactionLostException.class);
                    return false;
                  }));
    }
    assertThat(won.get(0).thenCombine(won.get(1), Boolean::logicalXor))
        .succeedsWithin(MAX_WAIT)
        .isEqualTo(true);
  }

  /**
   * Ada's transaction has locked the cup and needs the mug. Bob's checkout has locked the mug and
   * waits for the cup. Bob's transaction holds the mug's lock only for that checkout, so the store
   * can release the lock without aborting the transaction.
   */
  @OnEachDatabase(POSTGRESQL)
  void deadlockIsAvoidedIfWaitingCommandCanReleaseLocks(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ProductOption mug = shop.option(5);
    ProductOption cup = shop.option(5);
    UserId ada = shop.user(200);
    UserId bob = shop.user(200);
    CompletableFuture<Outcome<Order>> second =
        shop.inTransaction(
            () -> {
              buy(ada, cup).orElseThrow();
              CompletableFuture<Outcome<Order>> both = shop.concurrently(() -> buy(bob, mug, cup));
              assertStillWaitsAfter(Duration.ofMillis(1_200), both);
              buy(ada, mug).orElseThrow();
              return both;
            });
    assertThat(second).succeedsWithin(MAX_WAIT).matches(Outcome::isAccepted);
  }

  @OnEachDatabase(POSTGRESQL)
  void warningIsLoggedOnceIfManyBuyersWaitForSameRow(DatabaseKind kind) {
    shop = new TransactionalShopFixture(kind);
    ProductOption mug = shop.option(100);
    List<UserId> users = ConcurrentCallers.run(40, i -> shop.user(200));
    String table = shop.tables.prefix() + "product_details";
    try (var warnings = new StoreWarningCollector()) {
      users.forEach(user -> shop.inTransaction(() -> buy(user, mug).orElseThrow()));
      assertThat(warnings.containing(table)).as("buyers who never wait").isEmpty();
      List<CompletableFuture<Outcome<Order>>> buyers = new ArrayList<>();
      shop.inTransaction(
              () -> {
                shop.engine.catalog().adjustStock(mug.id(), 1).orElseThrow();
                users.forEach(user -> buyers.add(shop.concurrently(() -> buy(user, mug))));
                return assertThatCode(
                    () ->
                        Waits.await("a warning is logged")
                            .until(() -> !warnings.containing(table).isEmpty()));
              })
          .doesNotThrowAnyException();
      buyers.forEach(buyer -> buyer.join().orElseThrow());
      assertThat(warnings.containing(table))
          .singleElement()
          .asString()
          .contains("row " + mug.id().value() + " of " + table, "docs/integrations/recipes.md");
    }
  }
}
