package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that each refund is sent once, and that failed refunds are retried with backoff. */
class RepaymentJobTest {
  private final TestShop shop = TestShop.open(engine -> engine.repayments(true));
  private final Repayments repayments = shop.engine().repayments();
  private final List<String> sent = new ArrayList<>();
  private int failingAttempts;

  private final RepaymentJob job =
      new RepaymentJob(
          repayments,
          due -> {
            sent.add(due.key());
            if (sent.size() <= failingAttempts) {
              throw new IOException("closed card");
            }
          },
          shop.clock());

  /** Pays for an order and cancels it, which creates one pending refund. */
  @BeforeEach
  void cancel() {
    Checkout cart =
        Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 1_000, 5).id(), 1);
    OrderId order = shop.engine().orders().place(cart).orElseThrow().id();
    shop.engine().orders().reportPayment(order, "card", Money.of(1_000)).orElseThrow();
    shop.engine().orders().cancel(order).orElseThrow();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  /**
   * Runs the job once per simulated minute, and returns the number of attempts to send a refund.
   */
  private int sentWithin(Duration time) {
    int before = sent.size();
    for (long i = 0; i < time.toMinutes(); i++) {
      job.run();
      shop.clock().advance(Duration.ofMinutes(1));
    }
    return sent.size() - before;
  }

  @Test
  void backoffGrowsToOneDay() {
    failingAttempts = 100;
    assertThat(sentWithin(Duration.ofMinutes(8))).isEqualTo(4);
    sentWithin(Duration.ofDays(2));
    assertThat(sentWithin(Duration.ofDays(10))).isEqualTo(10);
    assertThat(sent).containsOnly(sent.get(0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void manualRefundIsRejectedOnlyWhileProviderIsBeingCalled(boolean hasKeys) {
    Payments payments = shop.engine().payments();
    List<Outcome<Order>> duringTheCall = new ArrayList<>();
    RepaymentHandler provider =
        new RepaymentHandler() {
          @Override
          public void handle(Repayment due) throws IOException {
            duringTheCall.add(payments.recordManualRefund(due.id()));
            throw new IOException("closed card");
          }

          @Override
          public boolean isIdempotent() {
            return hasKeys;
          }
        };
    new RepaymentJob(repayments, provider, shop.clock()).run();

    assertThat(duringTheCall.get(0).rejection()).containsInstanceOf(RefundInProgress.class);
    assertThat(payments.recordManualRefund(repayments.next("card").orElseThrow().id()).isAccepted())
        .isTrue();
  }

  @Test
  void successfulRefundIsNotSentAgain() {
    failingAttempts = 1;
    assertThat(sentWithin(Duration.ofHours(1))).isEqualTo(2);
  }

  @Test
  void failedRefundIsResentWithNewKeyAfterBackoff() {
    job.run();
    for (int i = 1; i <= 5; i++) {
      repayments.failed("card", "refund-" + i, Money.of(1_000)).orElseThrow();
      job.run();
      assertThat(sent).as("sent at once").hasSize(i);
      assertThat(sentWithin(Duration.ofMinutes(17))).isOne();
    }
    assertThat(sent).doesNotHaveDuplicates();
  }

  /**
   * The provider's response to a refund is lost, and the provider then confirms the refund by
   * webhook.
   */
  @Test
  void refundConfirmedByWebhookIsNotResent() {
    failingAttempts = 1;
    job.run();
    repayments.returned("card", "refund-1", Money.of(1_000)).orElseThrow();
    assertThat(sentWithin(Duration.ofHours(1))).isZero();
  }

  /**
   * A provider without idempotency keys, which pays out on every request. The response to the first
   * request is lost.
   */
  private final class ProviderWithoutKeys implements RepaymentHandler {
    private Runnable meanwhile = () -> {};
    private int requests;

    @Override
    public void handle(Repayment due) throws IOException {
      boolean isFirst = requests++ == 0;
      if (isFirst) {
        meanwhile.run();
      }
      sent.add("refund-" + sent.size());
      if (isFirst) {
        throw new IOException("no response");
      }
    }

    @Override
    public void reconcile(String reference, Repayments known) {
      sent.forEach(refund -> known.returned(reference, refund, Money.of(1_000)).orElseThrow());
    }

    @Override
    public boolean isIdempotent() {
      return false;
    }

    RepaymentJob newProcess() {
      return new RepaymentJob(repayments, this, shop.clock());
    }
  }

  /**
   * The process restarts after the outage, and runs its job before the refund's webhook arrives.
   */
  @Test
  void refundWithLostResponseIsNotResentAfterTwoHourOutage() {
    var provider = new ProviderWithoutKeys();
    provider.newProcess().run();
    shop.clock().advance(Duration.ofHours(2));
    provider.newProcess().run();
    assertThat(sent).as("refunds").hasSize(1);
    assertThat(repayments.next("card")).isEmpty();
  }

  @Test
  void concurrentProcessesSendRefundOnceEvenIfProviderLacksIdempotencyKeys() {
    var provider = new ProviderWithoutKeys();
    provider.meanwhile = provider.newProcess()::run;
    provider.newProcess().run();
    assertThat(sent).as("refunds").hasSize(1);
  }

  @Test
  void lastErrorIsKeptUntilClaimOnRefundExpires() {
    RepaymentJob only = new ProviderWithoutKeys().newProcess();
    long id = repayments.next("card").orElseThrow().id();
    only.run();
    only.retry(id);
    only.run();
    assertThat(only.failure(id)).isEqualTo("no response");
    shop.clock().advance(Duration.ofMinutes(10));
    only.run();
    assertThat(only.failure(id)).isNull();
  }
}
