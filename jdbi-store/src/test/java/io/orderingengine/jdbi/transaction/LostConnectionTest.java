package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Action;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Message;
import io.orderingengine.order.Order;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests connections that break at any point other than the COMMIT. The orders have no idempotency
 * key, so a command that ran twice would sell twice.
 */
@Tag("everything")
class LostConnectionTest {
  private static final Duration MAX_DURATION = Duration.ofSeconds(20);

  private final ProxiedShopFixture proxied =
      new ProxiedShopFixture(PostgreSqlServer.NEWEST, Duration.ofSeconds(5), settings -> settings);

  @AfterEach
  void close() {
    proxied.close();
  }

  private void assertSoldOneDespiteCutAt(Predicate<Message> message) {
    assertSoldOneDespiteCutAt(message, proxied.shop);
  }

  private void assertSoldOneDespiteCutAt(Predicate<Message> message, MugShopFixture shop) {
    CountDownLatch fault = proxied.proxy.next(message, Action.CUT);
    shop.assertSells();
    assertThat(fault.getCount()).as("faults not yet injected").isZero();
    proxied.assertSold(1);
  }

  @Test
  void checkoutSurvivesDisconnectDuringRead() {
    assertSoldOneDespiteCutAt(
        PostgreSqlFaultProxy.statement(proxied.prefix + "product_details AS t WHERE"),
        proxied.shop.withEmptyRowCache());
  }

  @Test
  void checkoutSurvivesDisconnectDuringWrites() {
    assertSoldOneDespiteCutAt(
        PostgreSqlFaultProxy.statement("INSERT INTO " + proxied.prefix + "payment"));
  }

  @Test
  void checkoutSurvivesDisconnectWhileServerAcknowledgesWrite() {
    assertSoldOneDespiteCutAt(
        message ->
            message.fromServer() && message.type() == 'C' && message.body().startsWith("SELECT"));
  }

  private void terminateAll() throws SQLException {
    proxied.sql(
        "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE application_name = '"
            + proxied.proxy.name()
            + "'");
  }

  @Test
  void checkoutSurvivesDisconnectBetweenCommands() throws SQLException {
    terminateAll();
    proxied.shop.assertSells();
    proxied.assertSold(1);
  }

  @Test
  void checkoutSurvivesDisconnectBeforeFirstIdReservation() throws SQLException {
    try (MugShopFixture restarted = proxied.shop.restartedWith(proxied.newStore())) {
      terminateAll();
      restarted.assertSells();
    }
    proxied.assertSold(1);
  }

  @Test
  void querySucceedsAfterDisconnect() throws SQLException {
    Order order = proxied.shop.buy().orElseThrow();
    terminateAll();
    assertThat(proxied.shop.engine.orders().find(order.id())).contains(order);
  }

  private void assertFailsInTime(ThrowingCallable call) {
    long begin = System.nanoTime();
    assertThatThrownBy(call).isInstanceOf(StoreException.class);
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).as("time").isLessThan(MAX_DURATION);
  }

  /** Takes several seconds, because each call waits for the pool's connection timeout. */
  @Test
  void callsFailWithinTimeoutAfterPermanentDisconnect() throws Exception {
    try (MugShopFixture restarted = proxied.shop.restartedWith(proxied.newStore())) {
      proxied.proxy.close();
      assertFailsInTime(proxied.shop.withEmptyRowCache()::buy);
      assertFailsInTime(restarted::buy);
      assertFailsInTime(() -> proxied.shop.engine.catalog().findOption(proxied.shop.mug));
    }
    proxied.assertSold(0);
  }
}
