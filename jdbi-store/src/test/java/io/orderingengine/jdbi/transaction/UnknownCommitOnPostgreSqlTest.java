package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy;
import io.orderingengine.jdbi.fixture.PostgreSqlFaultProxy.Fate;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.ProxiedShopFixture;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits whose response is lost. Orders have no key, so a command that runs twice sells twice. */
@Tag("everything")
class UnknownCommitOnPostgreSqlTest {
  private final ProxiedShopFixture wired =
      new ProxiedShopFixture(
          PostgreSqlServer.NEWEST,
          Duration.ofSeconds(10),
          settings ->
              settings
                  .lockTimeout(Duration.ofMillis(200))
                  .answerTimeout(Duration.ofSeconds(1))
                  .outcomeTimeout(Duration.ofSeconds(4)));

  private final int commitsBefore = wired.wire.commits();

  @AfterEach
  void close() {
    wired.close();
  }

  private void assertSoldOne(CountDownLatch fault, int commits) {
    wired.shop.assertSells();
    assertThat(fault.getCount()).as("faults that are yet to come").isZero();
    wired.assertSold(1);
    assertThat(wired.wire.commits() - commitsBefore).as("commits sent").isEqualTo(commits);
    assertThat(wired.wire.cancels()).as("cancellations sent").isZero();
  }

  @Test
  void committedButTheAnswerIsLost() {
    assertSoldOne(wired.wire.next(PostgreSqlFaultProxy.COMMITTED, Fate.CUT), 2);
  }

  @Test
  void theCommitIsLost() {
    assertSoldOne(wired.wire.next(PostgreSqlFaultProxy.COMMIT, Fate.CUT), 3);
  }

  @Test
  void committedButTheAnswerNeverComes() {
    assertSoldOne(wired.wire.next(PostgreSqlFaultProxy.COMMITTED, Fate.HOLD), 2);
  }

  @Test
  void theCommitNeverArrives() {
    assertSoldOne(wired.wire.next(PostgreSqlFaultProxy.COMMIT, Fate.HOLD), 3);
  }

  @Test
  void nobodyCanTell() {
    wired.wire.obey(
        message -> {
          if (PostgreSqlFaultProxy.COMMITTED.test(message)) {
            wired.wire.close();
            return Fate.CUT;
          }
          return Fate.PASS;
        });
    assertThatThrownBy(wired.shop::buy).isInstanceOf(OutcomeUnknownException.class);
    wired.assertSold(1);
  }

  /** The statements of a commit arrive after the order was placed again: their guard must fail. */
  @Test
  void theCommitArrivesTooLate() throws Exception {
    sellWhileACommitIsLate();
    wired.wire.deliver();
    wired.assertSold(1);
  }

  /** The same without moving the marker: its row is as the late statements expect it. */
  @Test
  void withoutTheFenceItWouldBeMadeTwice() throws Exception {
    wired.sql("CREATE TABLE ${prefix}before AS SELECT * FROM ${prefix}commit_marker");
    sellWhileACommitIsLate();
    wired.sql(
        "UPDATE ${prefix}commit_marker AS l SET transaction_number = b.transaction_number"
            + " FROM ${prefix}before AS b WHERE b.id = l.id");
    wired.wire.deliver();
    wired.assertSold(2);
  }

  private void sellWhileACommitIsLate() {
    CountDownLatch fault =
        wired.wire.next(
            PostgreSqlFaultProxy.statement("BEGIN ISOLATION LEVEL READ COMMITTED"), Fate.KEEP);
    wired.shop.assertSells();
    assertThat(fault.getCount()).as("faults that are yet to come").isZero();
  }

  /**
   * Checks the outcome of a commit twice, because the first check hangs. It arrives after the same
   * marker has served other commits, while the outcome of one of those is being checked, and must
   * change nothing.
   */
  @Test
  void theQuestionArrivesTooLate() {
    int ordersOfAMarker = 8;
    try (var patient =
        new ProxiedShopFixture(
            PostgreSqlServer.NEWEST,
            Duration.ofSeconds(30),
            settings ->
                settings
                    .lockTimeout(Duration.ofMillis(200))
                    .answerTimeout(Duration.ofSeconds(1)))) {
      var late = new LateQuestion(patient.wire);
      patient.wire.obey(late);
      patient.shop.assertSells();
      for (int i = 1; i < 2 * ordersOfAMarker; i++) {
        patient.shop.assertSells();
      }
      late.loseTheNextAnswer();
      patient.shop.assertSells();
      assertThat(late.step).as("questions asked").hasValue(4);
      patient.assertSold(2 * ordersOfAMarker + 1);
    }
  }

  /** Loses two responses. The check for the first arrives just before that for the second. */
  private record LateQuestion(PostgreSqlFaultProxy wire, AtomicInteger step)
      implements PostgreSqlFaultProxy.Rule {
    private static final Predicate<PostgreSqlFaultProxy.Message> WRITES =
        PostgreSqlFaultProxy.statement("BEGIN ISOLATION LEVEL READ COMMITTED");

    LateQuestion(PostgreSqlFaultProxy wire) {
      this(wire, new AtomicInteger());
    }

    void loseTheNextAnswer() {
      assertThat(step.getAndSet(2)).as("steps before").isEqualTo(-1);
    }

    @Override
    public Fate fate(PostgreSqlFaultProxy.Message message) {
      if (PostgreSqlFaultProxy.COMMITTED.test(message)
          && (step.compareAndSet(0, 1) || step.compareAndSet(2, 3))) {
        return Fate.CUT;
      }
      if (WRITES.test(message) && step.compareAndSet(1, -1)) {
        return Fate.KEEP;
      }
      if (WRITES.test(message) && step.compareAndSet(3, 4)) {
        deliver();
      }
      return Fate.PASS;
    }

    private void deliver() {
      try {
        wire.deliver();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
