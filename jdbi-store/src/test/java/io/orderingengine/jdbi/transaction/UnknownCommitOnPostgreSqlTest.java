package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy;
import io.orderingengine.jdbi.fixture.network.PostgreSqlFaultProxy.Action;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests commits on PostgreSQL whose request or response is lost. The orders have no idempotency
 * key, so a command that ran twice would sell twice.
 */
@Tag("everything")
class UnknownCommitOnPostgreSqlTest {
  private final ProxiedShopFixture proxied =
      new ProxiedShopFixture(
          PostgreSqlServer.NEWEST,
          Duration.ofSeconds(10),
          settings ->
              settings
                  .lockTimeout(Duration.ofMillis(200))
                  .answerTimeout(Duration.ofSeconds(1))
                  .outcomeTimeout(Duration.ofSeconds(4)));

  private final int commitsBefore = proxied.proxy.commits();

  @AfterEach
  void close() {
    proxied.close();
  }

  private void assertSoldOne(CountDownLatch fault, int commits) {
    proxied.shop.assertSells();
    assertThat(fault.getCount()).as("faults not yet injected").isZero();
    proxied.assertSold(1);
    assertThat(proxied.proxy.commits() - commitsBefore).as("commits sent").isEqualTo(commits);
    assertThat(proxied.proxy.cancels()).as("cancellations sent").isZero();
  }

  @Test
  void orderIsStoredOnceIfCommitResponseIsLost() {
    assertSoldOne(proxied.proxy.next(PostgreSqlFaultProxy.COMMITTED, Action.CUT), 2);
  }

  @Test
  void orderIsStoredOnceIfCommitRequestIsLost() {
    assertSoldOne(proxied.proxy.next(PostgreSqlFaultProxy.COMMIT, Action.CUT), 3);
  }

  @Test
  void orderIsStoredOnceIfCommitResponseTimesOut() {
    assertSoldOne(proxied.proxy.next(PostgreSqlFaultProxy.COMMITTED, Action.DISCARD), 2);
  }

  @Test
  void orderIsStoredOnceIfCommitRequestTimesOut() {
    assertSoldOne(proxied.proxy.next(PostgreSqlFaultProxy.COMMIT, Action.DISCARD), 3);
  }

  @Test
  void outcomeIsUnknownIfServerStaysUnreachable() {
    proxied.proxy.setRule(
        message -> {
          if (PostgreSqlFaultProxy.COMMITTED.test(message)) {
            proxied.proxy.close();
            return Action.CUT;
          }
          return Action.PASS;
        });
    assertThatThrownBy(proxied.shop::buy).isInstanceOf(OutcomeUnknownException.class);
    proxied.assertSold(1);
  }

  /**
   * The first commit reaches the server only after its retry has placed the order. The late commit
   * must fail, because the commit marker has changed by then.
   */
  @Test
  void delayedCommitDoesNotDuplicateOrder() throws Exception {
    sellWhileCommitIsDelayed();
    proxied.proxy.deliver();
    proxied.assertSold(1);
  }

  /**
   * Control case: resets the commit marker to the value that the delayed statements expect, so that
   * they commit a second order.
   */
  @Test
  void delayedCommitCreatesSecondOrderIfCommitMarkerIsReset() throws Exception {
    proxied.sql("CREATE TABLE ${prefix}before AS SELECT * FROM ${prefix}commit_marker");
    sellWhileCommitIsDelayed();
    proxied.sql(
        "UPDATE ${prefix}commit_marker AS l SET transaction_number = b.transaction_number"
            + " FROM ${prefix}before AS b WHERE b.id = l.id");
    proxied.proxy.deliver();
    proxied.assertSold(2);
  }

  private void sellWhileCommitIsDelayed() throws Exception {
    CountDownLatch fault =
        proxied.proxy.next(
            PostgreSqlFaultProxy.statement("BEGIN ISOLATION LEVEL READ COMMITTED"), Action.DELAY);
    proxied.shop.assertSells();
    assertThat(fault.getCount()).as("faults not yet injected").isZero();
    // The balance's time would stop the late commit too, but not every commit changes a balance.
    proxied.sql("UPDATE ${prefix}balance SET modified_at = created_at");
  }

  /**
   * The proxy delays the store's check of whether a commit succeeded, so the store repeats the
   * check. Later commits then reuse the same commit marker. The delayed check finally arrives while
   * the store is checking one of those commits, and must have no effect.
   */
  @Test
  void delayedCheckOfCommitOutcomeHasNoEffect() {
    int ordersPerMarker = 8;
    try (var longTimeout =
        new ProxiedShopFixture(
            PostgreSqlServer.NEWEST,
            Duration.ofSeconds(30),
            settings ->
                settings
                    .lockTimeout(Duration.ofMillis(200))
                    .answerTimeout(Duration.ofSeconds(1)))) {
      var late = new DelayedOutcomeCheck(longTimeout.proxy);
      longTimeout.proxy.setRule(late);
      longTimeout.shop.assertSells();
      for (int i = 1; i < 2 * ordersPerMarker; i++) {
        longTimeout.shop.assertSells();
      }
      late.dropNextResponse();
      longTimeout.shop.assertSells();
      assertThat(late.step).as("steps completed").hasValue(4);
      longTimeout.assertSold(2 * ordersPerMarker + 1);
    }
  }

  /**
   * A proxy rule that drops the responses to two commits, so that the store must check whether each
   * commit succeeded. The rule delays the check of the first commit until just before the check of
   * the second commit.
   */
  private record DelayedOutcomeCheck(PostgreSqlFaultProxy proxy, AtomicInteger step)
      implements PostgreSqlFaultProxy.Rule {
    private static final Predicate<PostgreSqlFaultProxy.Message> WRITES =
        PostgreSqlFaultProxy.statement("BEGIN ISOLATION LEVEL READ COMMITTED");

    DelayedOutcomeCheck(PostgreSqlFaultProxy proxy) {
      this(proxy, new AtomicInteger());
    }

    void dropNextResponse() {
      assertThat(step.getAndSet(2)).as("steps before").isEqualTo(-1);
    }

    @Override
    public Action action(PostgreSqlFaultProxy.Message message) {
      if (PostgreSqlFaultProxy.COMMITTED.test(message)
          && (step.compareAndSet(0, 1) || step.compareAndSet(2, 3))) {
        return Action.CUT;
      }
      if (WRITES.test(message) && step.compareAndSet(1, -1)) {
        return Action.DELAY;
      }
      if (WRITES.test(message) && step.compareAndSet(3, 4)) {
        deliver();
      }
      return Action.PASS;
    }

    private void deliver() {
      try {
        proxy.deliver();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
