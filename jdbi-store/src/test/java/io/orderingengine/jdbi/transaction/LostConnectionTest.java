package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy.Fate;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy.Message;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.order.Order;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections that are lost outside of a commit. Orders have no key. */
@Tag("everything")
class LostConnectionTest {
  private static final Duration BOUND = Duration.ofSeconds(20);

  private final ProxiedShopFixture wired =
      new ProxiedShopFixture(PostgreSqlServer.NEWEST, Duration.ofSeconds(5), settings -> settings);

  @AfterEach
  void close() {
    wired.close();
  }

  private void assertSoldOneDespiteCutAt(Predicate<Message> message) {
    assertSoldOneDespiteCutAt(message, wired.shop);
  }

  private void assertSoldOneDespiteCutAt(Predicate<Message> message, MugShopFixture shop) {
    CountDownLatch fault = wired.wire.next(message, Fate.CUT);
    shop.assertSells();
    assertThat(fault.getCount()).as("faults that are yet to come").isZero();
    wired.assertSold(1);
  }

  @Test
  void amidTheRead() {
    assertSoldOneDespiteCutAt(
        PostgreSqlFaultProxy.statement(wired.prefix + "product_details AS t WHERE"),
        wired.shop.forgetful());
  }

  @Test
  void amidTheWrites() {
    assertSoldOneDespiteCutAt(
        PostgreSqlFaultProxy.statement("INSERT INTO " + wired.prefix + "payment"));
  }

  @Test
  void amidTheAnswerToTheWrites() {
    assertSoldOneDespiteCutAt(
        message ->
            message.fromServer() && message.type() == 'C' && message.body().startsWith("SELECT"));
  }

  private void terminateAll() throws SQLException {
    wired.sql(
        "SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE application_name = '"
            + wired.wire.name()
            + "'");
  }

  @Test
  void betweenTwoCommands() throws SQLException {
    terminateAll();
    wired.shop.assertSells();
    wired.assertSold(1);
  }

  @Test
  void beforeTheFirstIdsAreReserved() throws SQLException {
    try (MugShopFixture anew = wired.shop.startedAnew(wired.newStore())) {
      terminateAll();
      anew.assertSells();
    }
    wired.assertSold(1);
  }

  @Test
  void beforeARead() throws SQLException {
    Order order = wired.shop.buy().orElseThrow();
    terminateAll();
    assertThat(wired.shop.engine.orders().find(order.id())).contains(order);
  }

  private void assertFailsInTime(ThrowingCallable call) {
    long begin = System.nanoTime();
    assertThatThrownBy(call).isInstanceOf(StoreException.class);
    assertThat(Duration.ofNanos(System.nanoTime() - begin)).as("time").isLessThan(BOUND);
  }

  /** Takes seconds: each call waits for a connection as long as the pool does. */
  @Test
  void forGood() throws Exception {
    try (MugShopFixture anew = wired.shop.startedAnew(wired.newStore())) {
      wired.wire.close();
      assertFailsInTime(wired.shop.forgetful()::buy);
      assertFailsInTime(anew::buy);
      assertFailsInTime(() -> wired.shop.engine.catalog().findOption(wired.shop.mug));
    }
    wired.assertSold(0);
  }
}
