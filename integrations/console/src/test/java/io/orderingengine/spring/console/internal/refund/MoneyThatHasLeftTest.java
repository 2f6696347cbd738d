package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the pages of orders whose money arrives late, or has yet to go back. */
final class MoneyThatHasLeftTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final Payments payments = shop.engine.payments();
  private final UserId ada = shop.customer("Ada", 0);
  private final OrderId id =
      orders.place(Checkout.by(ada).item(shop.mug(810), 2)).orElseThrow().id();

  private void payAndRefund() {
    payments.recordTransfer(id, "B-1", Money.of(1_620)).orElseThrow();
    orders.refundGoodwill(id, Money.of(1_620)).orElseThrow();
  }

  private List<String> refundedOnPages() throws Exception {
    return shop.amounts(id, "Refunded").subList(0, 2);
  }

  @Test
  void refundCountsOnceItIsTransferred() throws Exception {
    payAndRefund();
    assertThat(refundedOnPages()).containsOnly("0");
    assertThat(shop.text("orders")).contains("|Ada|Refund pending|");

    shop.submitForm(shop.page(linkOf(shop.orderPage(id), "Mark as refunded")));

    assertThat(refundedOnPages()).containsOnly("1620");
    assertThat(shop.text("orders")).contains("|Ada|Refunded|");
  }

  @Test
  void refundOfAPaymentThatWasCorrectedNeverCounts() throws Exception {
    payAndRefund();
    payments.correctPayment(id, "manual-B-1", Money.ZERO).orElseThrow();

    assertThat(refundedOnPages()).containsOnly("0");
  }

  @ParameterizedTest
  @CsvSource({"true, Nothing is due", "false, a payment does not bring it back"})
  void lateTransferIsRecordedAndExplained(boolean isPaid, String explanation) throws Exception {
    if (isPaid) {
      payments.recordTransfer(id, "B-1", Money.of(1_620)).orElseThrow();
    } else {
      shop.advanceTime(Duration.ofDays(30));
      var unused = shop.engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
    }
    String form = shop.page(linkOf(shop.orderPage(id), "Record payment"));

    shop.reviewAndSubmit(form, "bankReference", "B-2", "amount", "1620");

    assertThat(textOf(form)).contains(explanation, "Refunds to transfer");
    assertThat(payments.pendingRefunds(id))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(1_620));
  }

  @Test
  void pagesShowATransfersReferenceAsItWasEntered() throws Exception {
    payAndRefund();
    String conflict =
        shop.performAction("act?do=confirm&id=" + id, "bankReference", "B-1", "amount", "5");
    String correction =
        shop.performAction("act?do=correct-payment&id=" + id, "total", "0", "note", "typo");

    assertThat(List.of(textOf(shop.orderPage(id)), shop.text("repayments"), conflict, correction))
        .allSatisfy(page -> assertThat(page).contains("B-1").doesNotContain("manual-"));
  }
}
