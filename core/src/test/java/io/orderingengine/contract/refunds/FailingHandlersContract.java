package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.PendingRefund.Status;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests the ways in which a {@code RefundHandler} can fail. Each refund must be either sent exactly
 * once or flagged for an operator.
 */
abstract class FailingHandlersContract extends AbstractLedgerContract {
  private final List<RefundRequest> requests = new ArrayList<>();

  private interface Listing {
    Optional<List<PaymentEvent>> of(String paymentId) throws IOException;
  }

  /**
   * Returns a handler that records its requests and reports an idempotency key lifetime of one
   * year.
   */
  private RefundHandler handler(RefundHandler refunds, Listing listing) {
    return new RefundHandler() {
      @Override
      public String refund(RefundRequest request) throws Exception {
        requests.add(request);
        return refunds.refund(request);
      }

      @Override
      public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
        return listing.of(paymentId);
      }

      @Override
      public Duration keyLifetime() {
        return Duration.ofDays(365);
      }
    };
  }

  private RefundHandler handler(RefundHandler refunds) {
    return handler(refunds, paymentId -> Optional.empty());
  }

  private void run(RefundHandler handler, int days) {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(handler);
    for (int day = 0; day < days; day++) {
      var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
      clock.advance(Duration.ofDays(1));
    }
  }

  private void assertNeedsOperator(String... error) {
    assertThat(pending()).extracting(PendingRefund::status).containsExactly(Status.NEEDS_OPERATOR);
    assertThat(pending().get(0).lastError()).contains(error);
  }

  @Test
  void refundIsFlaggedImmediatelyWhenHandlerReturnsDuplicateId() {
    received("c", 1_000);
    refund(100);
    refund(100);

    run(handler(request -> "re_1"), 1);
    assertNeedsOperator("re_1", requests.get(1).key());
    run(handler(request -> "re_1"), 3);

    assertThat(requests).hasSize(2);
  }

  @Test
  void refundIsFlaggedWhenHandlerReturnsIdOfDashboardRefund() {
    received("c", 1_000);
    refund(100);
    refund(100);
    record(PaymentEvent.refunded("c", "dashboard", Money.of(100)));

    run(handler(request -> "dashboard"), 3);

    assertThat(requests).hasSize(1);
    assertNeedsOperator("dashboard");
  }

  @Test
  void noExtraRefundIsSentWhenProviderListsOneRefundUnderSeveralKeys() {
    received("c", 1_000);
    refund(100);
    refund(100);
    PaymentEvent same = PaymentEvent.refunded("c", "re_1", Money.of(100));
    RefundHandler timesOut =
        request -> {
          throw new IOException("timeout");
        };

    run(
        handler(
            timesOut,
            id ->
                Optional.of(
                    requests.stream().map(each -> same.withRefundKey(each.key())).toList())),
        12);

    assertThat(requests.stream().map(RefundRequest::key).distinct()).hasSize(2);
    assertNeedsOperator("timeout");
  }

  @Test
  void attemptLimitIsReachedWhenProviderLookupKeepsFailing() {
    received("c", 1_000);
    refund(100);
    RefundHandler listingFails =
        handler(
            provider,
            paymentId -> {
              throw new IOException("forbidden");
            });

    run(listingFails, 9);
    assertThat(pending().get(0).status()).isEqualTo(Status.WAITING);
    run(listingFails, 1);

    assertNeedsOperator("forbidden");
  }

  @Test
  void attemptLimitIsReachedWhenProviderLookupOutlastsTheLease() {
    received("c", 1_000);
    refund(100);

    run(
        handler(
            provider,
            paymentId -> {
              clock.advance(provider.lease());
              return Optional.of(List.of());
            }),
        10);

    assertNeedsOperator("outlasted the lease");
  }

  @Test
  void eventFromProviderIsIgnoredIfItBelongsToAnotherPayment() {
    received("c", 1_000);
    refund(100);
    var foreign = PaymentEvent.received("foreign", Money.of(9_000));

    run(handler(provider, paymentId -> Optional.of(List.of(foreign))), 2);

    assertThat(requests).isEmpty();
    assertThat(pendingRefunds()).containsExactly("c 100");
  }

  @Test
  void handlerErrorIsKeptWhenOutcomeIsUnknown() {
    received("c", 1_000);
    refund(100);

    run(
        request -> {
          throw new IOException("card closed");
        },
        3);

    assertNeedsOperator("is unknown", "card closed");
  }

  /**
   * Pays 600 by bank transfer and 400 by card, and cancels the order. Returns a handler that
   * refunds the card payment and throws for any other payment.
   */
  private RefundHandler cardsOnly(Function<String, RuntimeException> forOthers) {
    received("transfer", 600);
    received("c", 400);
    cancel();
    return request -> {
      if (!request.paymentId().equals("c")) {
        throw forOthers.apply(request.paymentId());
      }
      return provider.refund(request);
    };
  }

  @Test
  void refundOfUnknownPaymentIsFlaggedWithoutBlockingOtherRefunds() {
    Listing listing =
        paymentId -> {
          if (!paymentId.equals("c")) {
            throw new UnknownPaymentException(paymentId);
          }
          return provider.events(paymentId);
        };

    run(handler(cardsOnly(UnknownPaymentException::new), listing), 1);

    assertThat(provider.refunds()).containsExactly("c 400");
    assertNeedsOperator("does not know the payment transfer");
  }

  @Test
  void unknownOutcomeDoesNotBlockRefundOfAnotherPayment() {
    run(cardsOnly(IllegalArgumentException::new), 3);

    assertThat(provider.refunds()).containsExactly("c 400");
    assertNeedsOperator("transfer");
  }

  @Test
  void refusedRefundIsRetriedWithNewIdempotencyKey() {
    received("c", 1_000);
    refund(100);
    RefundHandler replaysRefusal =
        request -> {
          if (request.key().equals(requests.get(0).key())) {
            throw new RefundRefusedException("insufficient funds");
          }
          return provider.refund(request);
        };

    run(handler(replaysRefusal), 1);
    assertThat(pending())
        .extracting(PendingRefund::status, PendingRefund::lastError)
        .containsExactly(tuple(Status.WAITING, "insufficient funds"));
    run(handler(replaysRefusal), 1);

    assertThat(provider.refunds()).containsExactly("c 100");
  }

  @Test
  void attemptLimitIsReachedWhenProviderKeepsRefusing() {
    received("c", 1_000);
    refund(100);

    run(
        handler(
            request -> {
              throw new RefundRefusedException("too old");
            }),
        12);

    assertThat(requests).extracting(RefundRequest::key).hasSize(10).doesNotHaveDuplicates();
    assertNeedsOperator("too old");
  }

  @Test
  void refusedRefundKeepsIdempotencyKeyIfEarlierOutcomeIsUnknown() {
    received("c", 1_000);
    refund(100);

    run(
        handler(
            request -> {
              if (requests.size() == 1) {
                throw new IOException("timeout");
              }
              throw new RefundRefusedException("insufficient funds");
            }),
        3);

    assertThat(requests).hasSize(3).containsOnly(requests.get(0));
  }

  @Test
  void manualRefundIsMarkedAsManualInHistory() {
    received("c", 1_000);
    refund(100);
    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    record(PaymentEvent.refunded("c", "manual-1", Money.of(50)));

    assertThat(engine.payments().history(order))
        .extracting(RecordedPaymentEvent::isManual)
        .containsExactly(false, true, false);
  }
}
