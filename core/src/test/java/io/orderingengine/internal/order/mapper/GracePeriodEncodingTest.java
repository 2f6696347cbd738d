package io.orderingengine.internal.order.mapper;

import static io.orderingengine.internal.order.mapper.TestRows.CARD;
import static io.orderingengine.internal.order.mapper.TestRows.ORDER;
import static io.orderingengine.internal.order.mapper.TestRows.PLACED_AT;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.internal.order.model.OpenPayment;
import io.orderingengine.spi.OpenPaymentRow;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class GracePeriodEncodingTest {
  private static final Instant CHECK_AT = Instant.parse("2026-03-02T13:00:00Z");
  private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");

  private static void assertStoredAs(OpenPayment payment, String modifiedAt) {
    var row =
        new OpenPaymentRow(
            9,
            ORDER,
            CARD,
            CHECK_AT,
            payment.openedAt(),
            Instant.parse("2026-03-02T" + modifiedAt + "Z"));
    assertThat(GracePeriodEncoding.encode(9, ORDER, payment)).isEqualTo(row);
    assertThat(GracePeriodEncoding.decode(row)).isEqualTo(payment);
  }

  private static OpenPayment payment(Instant graceStart, int extensions) {
    return new OpenPayment(CARD, PLACED_AT, CHECK_AT, graceStart, extensions);
  }

  @Test
  void modifiedAtEqualsCreatedAtUntilPeriodBegins() {
    assertStoredAs(payment(null, 0), "11:30:00");
    assertStoredAs(
        new OpenPayment(CARD, NOON.minusNanos(1_000), CHECK_AT, null, 0), "11:59:59.999999");
  }

  @Test
  void modifiedAtIsStartOfPeriod() {
    assertStoredAs(payment(NOON, 0), "12:00:00");
    assertStoredAs(payment(NOON.minusNanos(4_000), 0), "11:59:59.999996");
  }

  @Test
  void eachExtensionIsOneMicrosecondBeforeStart() {
    assertStoredAs(payment(NOON, 1), "11:59:59.999999");
    assertStoredAs(payment(NOON, 2), "11:59:59.999998");
    assertStoredAs(payment(NOON, 3), "11:59:59.999997");
  }

  @Test
  void periodThatBeginsJustBeforeWholeSecondGetsFewerExtensions() {
    OpenPaymentRow row = GracePeriodEncoding.encode(9, ORDER, payment(NOON.minusNanos(2_000), 0));
    assertThat(GracePeriodEncoding.decode(row)).isEqualTo(payment(NOON, 2));
  }
}
