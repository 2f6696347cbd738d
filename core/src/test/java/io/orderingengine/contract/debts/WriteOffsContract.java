package io.orderingengine.contract.debts;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.spi.Row;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that writing off a chargeback is a mark that moves no money. */
abstract class WriteOffsContract extends AbstractLedgerContract {
  private void shipAndChargeBack(long amount) {
    received("c", amountDue());
    engine.orders().ship(order).orElseThrow();
    reversed("dp_1", amount);
  }

  private List<Order> listed() {
    return engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items();
  }

  private List<Object> money() {
    LocalDate day = LocalDate.ofInstant(START, ZoneOffset.UTC);
    return List.of(
        current().state(),
        amountDue(),
        current().refundedAmount(),
        balance(ada),
        pending(),
        engine.reports().totals(day, day, ZoneOffset.UTC));
  }

  private void assertWrittenOff() {
    List<Object> before = money();
    assertThat(listed()).hasSize(1);
    engine.payments().withReason("lost").writeOff(order).orElseThrow();
    assertThat(listed()).isEmpty();
    assertThat(money()).isEqualTo(before);
    List<Row> rows = rows();
    engine.payments().withReason("again").writeOff(order).orElseThrow();
    assertThat(rows()).as("rows after a repeated call").isEqualTo(rows);
    assertThat(engine.orders().history(order))
        .last()
        .extracting(OrderHistoryEntry::type, OrderHistoryEntry::amount, OrderHistoryEntry::reason)
        .containsExactly(OrderHistoryType.WRITTEN_OFF, Money.of(amountDue()), "lost");
  }

  @Test
  void shopKeepsDisputeThatIsWonAfterWriteOff() {
    shipAndChargeBack(1_000);
    assertWrittenOff();
    assertThat(reinstated("dp_1", 1_000).heldFromProviders()).isEqualTo(Money.of(1_000));
    assertThat(pending()).isEmpty();
  }

  @Test
  void disputeAboveThePriceIsWrittenOffAfterPointsAndReturn() {
    order = place(600);
    shipAndChargeBack(1_200);
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    assertWrittenOff();
  }

  @Test
  void orderThatWasCancelledUnpaidIsWrittenOffAndListedAgain() {
    cancel();
    received("c", 1_000);
    sendRefunds();
    reversed("dp_1", 1_000);
    assertWrittenOff();
    reinstated("dp_1", 1_000);
    reversed("dp_2", 400);
    assertWrittenOff();
  }

  @Test
  void customerCanStillPay() {
    shipAndChargeBack(300);
    assertWrittenOff();
    assertThat(engine.orders().pay(order).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void writeOffNeedsAnAmountDueAndNoUnitsToShip() {
    assertRejected(() -> engine.payments().writeOff(order), new WriteOffRefused(order, 2));
    received("c", 1_000);
    assertRejected(() -> engine.payments().writeOff(order), new WriteOffRefused(order, 0));
    reversed("dp_1", 300);
    assertRejected(() -> engine.payments().writeOff(order), new WriteOffRefused(order, 2));
  }
}
