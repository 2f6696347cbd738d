package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.Polling;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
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
 * Commits that hang on the server, as with synchronous replication: pending for a while, but
 * committed in the end. Takes some seconds to start its own server.
 */
@Tag("everything")
class HangingCommitTest {
  private static final Duration SOON = Duration.ofMillis(300);

  private static HangingCommitServer standby;

  private ProxiedShopFixture wired;

  @BeforeAll
  static void start() throws Exception {
    standby = new HangingCommitServer();
  }

  @AfterAll
  static void stop() throws Exception {
    standby.close();
  }

  private void open(UnaryOperator<JdbiStoreBuilder> settings) {
    wired = new ProxiedShopFixture(standby.server, Duration.ofSeconds(10), settings);
  }

  @AfterEach
  void close() throws Exception {
    standby.letCommitsGo();
    wired.close();
  }

  private CompletableFuture<Outcome<Order>> buyInHangingCommit() throws Exception {
    standby.hangCommits();
    CompletableFuture<Outcome<Order>> outcome =
        CompletableFuture.supplyAsync(() -> wired.shop.buy());
    Polling.until("the commit hangs", () -> standby.hangingCommits() == 1);
    return outcome;
  }

  private void assertAskedAndThenAccepted(CompletableFuture<Outcome<Order>> outcome)
      throws Exception {
    Polling.until(
        "it is asked for the outcome", () -> outcome.isDone() || standby.waitingForLane() > 0);
    assertThat(outcome).as("the answer while the commit hangs").isNotDone();
    assertThat(standby.hangingCommits()).as("commits that hang").isEqualTo(1);
    standby.letCommitsGo();
    MugShopFixture.assertSold(outcome);
    wired.assertSold(1);
  }

  @Test
  void theConnectionIsCutMeanwhile() throws Exception {
    open(settings -> settings);
    CompletableFuture<Outcome<Order>> outcome = buyInHangingCommit();
    wired.wire.cut();
    assertAskedAndThenAccepted(outcome);
  }

  /** PostgreSQL reports success for a COMMIT that is cancelled while it waits for a standby. */
  @Test
  void longerThanAnyAnswerMayTake() throws Exception {
    open(settings -> settings.lockTimeout(SOON).answerTimeout(SOON));
    assertAskedAndThenAccepted(buyInHangingCommit());
    assertThat(wired.wire.cancels()).as("cancellations sent").isZero();
  }

  @Test
  void longerThanTheOutcomeIsAskedFor() throws Exception {
    open(settings -> settings.lockTimeout(SOON).outcomeTimeout(SOON));
    standby.hangCommits();
    CompletableFuture<Outcome<Order>> outcome =
        CompletableFuture.supplyAsync(() -> wired.shop.buy("cart-17"));
    Polling.until("the commit hangs", () -> standby.hangingCommits() == 1);
    wired.wire.cut();
    assertThatThrownBy(outcome::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> wired.shop.buy("cart-17")).isInstanceOf(StoreTimeoutException.class);
    standby.letCommitsGo();
    Polling.until("no commit hangs", () -> standby.hangingCommits() == 0);
    assertThat(wired.shop.buy("cart-17").isAccepted()).as("accepted").isTrue();
    wired.assertSold(1);
  }
}
