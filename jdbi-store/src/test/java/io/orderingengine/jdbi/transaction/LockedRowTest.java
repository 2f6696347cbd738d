package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.Conservation;
import io.orderingengine.contract.Crowd;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MultiOptionShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;

/**
 * Another session locks one user's balance: only commands that need that row wait. Takes as long as
 * the row is locked.
 */
@Tag("everything")
class LockedRowTest {
  private static final int CALLERS = 32;
  private static final int ASYNC = 1_000;

  /** MySQL ends a wait of at most one second after up to two, if others wait for locks as well. */
  private static final Duration HELD = Duration.ofSeconds(4);

  private static final Duration PATIENCE = Duration.ofMillis(4_200);
  private static final String HOLD =
      "UPDATE ${prefix}balance SET balance = balance + 0 WHERE id = ?";

  private static Connection hold(MultiOptionShopFixture shop, UserId user) throws SQLException {
    Connection holder = shop.pool.getConnection();
    holder.setAutoCommit(false);
    assertThat(shop.execute(holder, HOLD, user.value())).isEqualTo(1);
    return holder;
  }

  private static Checkout cart(MultiOptionShopFixture shop, UserId user) {
    return Checkout.by(user).item(shop.skus.get(0), 1);
  }

  private static void assertBooks(MultiOptionShopFixture shop, int sold) {
    try (OrderingStore books = shop.store()) {
      assertThat(books.queries().chunk(Table.ORDERS, 0, Integer.MAX_VALUE))
          .as("orders")
          .hasSize(sold);
      Conservation.assertHolds(books);
    }
  }

  @OnEachDatabase
  void delaysOnlyWhoWantsIt(DatabaseKind database) throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 1_000_000);
        OrderingEngine engine =
            OrderingEngine.builder().store(shop.store()).commandTimeout(PATIENCE).build()) {
      UserId held = shop.users.get(0);
      Connection holder = hold(shop, held);
      var free = new AtomicBoolean();
      var told = new AtomicInteger();
      var longest = new AtomicLong();
      CompletableFuture<Void> release =
          CompletableFuture.runAsync(
              () -> free.set(true),
              CompletableFuture.delayedExecutor(HELD.toMillis(), TimeUnit.MILLISECONDS));
      Crowd.of(
          CALLERS + 1,
          i -> {
            UserId user = shop.users.get(i == CALLERS ? 0 : 1 + i % (shop.users.size() - 1));
            while (!free.get()) {
              long begin = System.nanoTime();
              if (i == CALLERS) {
                assertThatItWaitsInVain(engine, cart(shop, user));
              } else {
                engine.orders().checkout(cart(shop, user)).orElseThrow();
                told.incrementAndGet();
                longest.accumulateAndGet(System.nanoTime() - begin, Math::max);
              }
            }
            return i;
          });
      release.join();
      holder.rollback();
      holder.close();
      System.out.printf(
          "%s: %d checkouts of others in %s, the longest took %d ms%n",
          database, told.get(), HELD, TimeUnit.NANOSECONDS.toMillis(longest.get()));
      assertThat(Duration.ofNanos(longest.get()))
          .as("the longest wait of a stranger")
          .isLessThan(HELD);
      assertThat(engine.orders().checkout(cart(shop, held)).isAccepted())
          .as("whether the row's user goes on")
          .isTrue();
      assertBooks(shop, told.get() + 1);
    }
  }

  private static void assertThatItWaitsInVain(OrderingEngine engine, Checkout cart) {
    assertThatThrownBy(() -> engine.orders().checkout(cart))
        .isInstanceOf(StoreTimeoutException.class);
  }

  /** The common pool limits how many of its threads may block. */
  @OnEachDatabase
  void refusesNobodyOnTheCommonPool(DatabaseKind database) throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 1_000_000);
        OrderingEngine engine =
            OrderingEngine.builder()
                .store(shop.store())
                .commandTimeout(Duration.ofSeconds(60))
                .build()) {
      Connection holder = hold(shop, shop.users.get(0));
      CompletableFuture<Void> release =
          CompletableFuture.runAsync(
              () -> rollBack(holder),
              CompletableFuture.delayedExecutor(
                  HELD.toMillis(), TimeUnit.MILLISECONDS, task -> new Thread(task).start()));
      List<CompletableFuture<Outcome<Order>>> calls = new ArrayList<>();
      for (int i = 0; i < ASYNC; i++) {
        Checkout cart = cart(shop, shop.users.get(i % shop.users.size()));
        calls.add(
            CompletableFuture.supplyAsync(
                () -> engine.orders().checkout(cart), ForkJoinPool.commonPool()));
      }
      for (CompletableFuture<Outcome<Order>> call : calls) {
        assertThat(call.get(2, TimeUnit.MINUTES).isAccepted()).isTrue();
      }
      release.join();
      assertBooks(shop, ASYNC);
    }
  }

  private static void rollBack(Connection holder) {
    try (holder) {
      holder.rollback();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
