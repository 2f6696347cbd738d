package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checks of a payment that is still open after its order was cancelled. */
abstract class UnwantedPaymentsContract extends AbstractLedgerContract {
  private int checks;

  @BeforeEach
  void openAndCancel() {
    engine.payments().open(order, "c").orElseThrow();
    cancel();
  }

  private int checksAfter(Duration time, PaymentCloser closer) {
    clock.advance(time);
    MaintenanceSettings.of(engine.maintenance())
        .paymentCloser(
            request -> {
              checks++;
              return closer.close(request);
            });
    var unused = engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
    return checks;
  }

  @Test
  void paymentInProgressIsCheckedWhenTheProviderAsksUntilItIsTooOld() {
    PaymentCloser closer = request -> CloseResult.inProgress(Duration.ofHours(1));
    assertThat(checksAfter(Duration.ZERO, closer)).isOne();
    assertThat(checksAfter(Duration.ofMinutes(59), closer)).isOne();
    assertThat(checksAfter(Duration.ofMinutes(1), closer)).isEqualTo(2);
    assertThat(checksAfter(Duration.ofDays(180), closer)).isEqualTo(3);
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void failedCheckIsRepeatedBeforeItsLeaseEnds() {
    PaymentCloser closer =
        request -> {
          throw new IOException("down");
        };
    assertThat(checksAfter(Duration.ZERO, closer)).isOne();
    assertThat(checksAfter(Duration.ofSeconds(10), closer)).isEqualTo(2);
  }
}
