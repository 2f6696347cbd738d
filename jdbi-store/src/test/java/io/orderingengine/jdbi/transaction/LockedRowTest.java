package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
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
 * Tests that a balance row locked by another session delays only the commands that need this row.
 * Each test lasts as long as the lock is held.
 */
@Tag("everything")
class LockedRowTest {
  private static final int CALLERS = 32;
  private static final int ASYNC = 1_000;

  /**
   * How long the row stays locked. MySQL can take two seconds to end a lock wait with a one-second
   * timeout if other sessions also wait for locks.
   */
  private static final Duration LOCK_DURATION = Duration.ofSeconds(4);

  private static final Duration COMMAND_TIMEOUT = Duration.ofMillis(4_200);
  private static final String LOCK_BALANCE =
      "UPDATE ${prefix}balance SET balance = balance + 0 WHERE id = ?";

  private static Connection lockBalance(MultiOptionShopFixture shop, UserId user)
      throws SQLException {
    Connection holder = shop.pool.getConnection();
    holder.setAutoCommit(false);
    assertThat(shop.execute(holder, LOCK_BALANCE, user.value())).isEqualTo(1);
    return holder;
  }

  private static Checkout cart(MultiOptionShopFixture shop, UserId user) {
    return Checkout.by(user).item(shop.skus.get(0), 1);
  }

  private static void assertConsistent(MultiOptionShopFixture shop, int sold) {
    try (OrderingStore verificationStore = shop.store()) {
      assertThat(verificationStore.queries().chunk(Table.ORDERS, 0, Integer.MAX_VALUE))
          .as("orders")
          .hasSize(sold);
      StoreInvariants.assertHolds(verificationStore);
    }
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void lockedRowDoesNotDelayUnrelatedCommands(DatabaseKind database) throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 1_000_000);
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(shop.store())
                .commandTimeout(COMMAND_TIMEOUT)
                .build()) {
      UserId lockedUser = shop.users.get(0);
      Connection holder = lockBalance(shop, lockedUser);
      var free = new AtomicBoolean();
      var accepted = new AtomicInteger();
      var longest = new AtomicLong();
      CompletableFuture<Void> release =
          CompletableFuture.runAsync(
              () -> free.set(true),
              CompletableFuture.delayedExecutor(LOCK_DURATION.toMillis(), TimeUnit.MILLISECONDS));
      ConcurrentCallers.run(
          CALLERS + 1,
          i -> {
            UserId user = shop.users.get(i == CALLERS ? 0 : 1 + i % (shop.users.size() - 1));
            while (!free.get()) {
              long begin = System.nanoTime();
              if (i == CALLERS) {
                assertCheckoutTimesOut(engine, cart(shop, user));
              } else {
                engine.orders().checkout(cart(shop, user)).orElseThrow();
                accepted.incrementAndGet();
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
          database, accepted.get(), LOCK_DURATION, TimeUnit.NANOSECONDS.toMillis(longest.get()));
      assertThat(Duration.ofNanos(longest.get()))
          .as("the longest checkout of another user")
          .isLessThan(LOCK_DURATION);
      assertThat(engine.orders().checkout(cart(shop, lockedUser)).isAccepted())
          .as("checkout of the locked user after the release")
          .isTrue();
      assertConsistent(shop, accepted.get() + 1);
    }
  }

  private static void assertCheckoutTimesOut(OrderingEngine engine, Checkout cart) {
    assertThatThrownBy(() -> engine.orders().checkout(cart))
        .isInstanceOf(StoreTimeoutException.class)
        .hasMessageContaining("locked");
  }

  /**
   * The common pool limits how many of its threads may block, and exceeding that limit must not
   * fail a checkout.
   */
  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void checkoutsOnCommonPoolSucceedAfterLockIsReleased(DatabaseKind database) throws Exception {
    try (MultiOptionShopFixture shop = new MultiOptionShopFixture(database, 1_000_000);
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(shop.store())
                .commandTimeout(Duration.ofSeconds(60))
                .build()) {
      Connection holder = lockBalance(shop, shop.users.get(0));
      CompletableFuture<Void> release =
          CompletableFuture.runAsync(
              () -> rollBack(holder),
              CompletableFuture.delayedExecutor(
                  LOCK_DURATION.toMillis(),
                  TimeUnit.MILLISECONDS,
                  task -> new Thread(task).start()));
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
      assertConsistent(shop, ASYNC);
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
