package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests commits that hang on the server for a while and then succeed, as can happen with
 * synchronous replication. Takes several seconds, because it starts its own server.
 */
@Tag("everything")
class HangingCommitTest {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

  private static HangingCommitServer hanging;

  private ProxiedShopFixture proxied;

  @BeforeAll
  static void start() throws Exception {
    hanging = new HangingCommitServer();
  }

  @AfterAll
  static void stop() throws Exception {
    hanging.close();
  }

  private void open(UnaryOperator<JdbiStoreBuilder> settings) {
    proxied = new ProxiedShopFixture(hanging.server, Duration.ofSeconds(10), settings);
  }

  @AfterEach
  void close() throws Exception {
    hanging.releaseCommits();
    proxied.close();
  }

  private CompletableFuture<Outcome<Order>> buyInHangingCommit() throws Exception {
    hanging.hangCommits();
    CompletableFuture<Outcome<Order>> outcome =
        CompletableFuture.supplyAsync(() -> proxied.shop.buy());
    Waits.await("the commit hangs").until(() -> hanging.hangingCommits() == 1);
    return outcome;
  }

  private void assertWaitsForCommitAndSucceeds(CompletableFuture<Outcome<Order>> outcome)
      throws Exception {
    Waits.await("the store checks the commit marker")
        .until(() -> outcome.isDone() || hanging.commitMarkerWaiters() > 0);
    assertThat(outcome).as("the outcome while the commit hangs").isNotDone();
    assertThat(hanging.hangingCommits()).as("commits that hang").isEqualTo(1);
    hanging.releaseCommits();
    MugShopFixture.assertSold(outcome);
    proxied.assertSold(1);
  }

  @Test
  void checkoutSucceedsIfConnectionBreaksDuringHangingCommit() throws Exception {
    open(settings -> settings);
    CompletableFuture<Outcome<Order>> outcome = buyInHangingCommit();
    proxied.proxy.cut();
    assertWaitsForCommitAndSucceeds(outcome);
  }

  /**
   * The store must not cancel the commit, because PostgreSQL reports success for a COMMIT that is
   * cancelled while it waits for a standby.
   */
  @Test
  void checkoutSucceedsIfCommitTakesLongerThanAnswerTimeout() throws Exception {
    open(settings -> settings.lockTimeout(SHORT_TIMEOUT).answerTimeout(SHORT_TIMEOUT));
    assertWaitsForCommitAndSucceeds(buyInHangingCommit());
    assertThat(proxied.proxy.cancels()).as("cancellations sent").isZero();
  }

  @Test
  void outcomeIsUnknownIfCommitTakesLongerThanOutcomeTimeout() throws Exception {
    open(settings -> settings.lockTimeout(SHORT_TIMEOUT).outcomeTimeout(SHORT_TIMEOUT));
    hanging.hangCommits();
    CompletableFuture<Outcome<Order>> outcome =
        CompletableFuture.supplyAsync(() -> proxied.shop.buy("cart-17"));
    Waits.await("the commit hangs").until(() -> hanging.hangingCommits() == 1);
    proxied.proxy.cut();
    assertThatThrownBy(outcome::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> proxied.shop.buy("cart-17")).isInstanceOf(StoreTimeoutException.class);
    hanging.releaseCommits();
    Waits.await("no commit hangs").until(() -> hanging.hangingCommits() == 0);
    assertThat(proxied.shop.buy("cart-17").isAccepted()).as("accepted").isTrue();
    proxied.assertSold(1);
  }
}
