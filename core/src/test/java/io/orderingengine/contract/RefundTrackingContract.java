package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that refunds are tracked whether or not the shop has the setting "refund tracking". */
abstract class RefundTrackingContract extends AbstractLedgerContract {
  private SettingRow setting() {
    return store.queries().find(Table.SETTINGS, SettingRow.REFUND_TRACKING);
  }

  private void payWithoutSetting() {
    var settings =
        OrderingEngine.builder().manualMaintenance().clock(clock).events(true).bestSellers(true);
    StoredPayments.payWithoutTracking(settings, store, order, "c");
    reopen();
    assertThat(setting()).isNull();
  }

  @Test
  void cancellationWithoutHandlerOrSettingLeavesAPendingRefund() {
    payWithoutSetting();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 1000");
    assertThat(current().heldFromProviders()).isEqualTo(Money.ZERO);
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 1000");
  }

  @Test
  void eventsAreRecordedWithoutHandlerOrSetting() {
    payWithoutSetting();
    assertThat(reversed("dp", 300).toPay()).isEqualTo(Money.of(300));
    assertThat(receive(engine, place(0), "next", 1_000).status()).isEqualTo(OrderStatus.PAID);
  }

  /** Without the setting, the previous release would mark its refunds as sent. */
  @Test
  void firstPaymentInsertsTheSetting() {
    assertThat(setting()).isNull();
    received("c", 1_000);
    var inserted = new SettingRow(SettingRow.REFUND_TRACKING, "refund tracking", START);
    assertThat(setting()).isEqualTo(inserted);

    clock.advance(Duration.ofMinutes(1));
    receive(engine, place(0), "next", 1_000);
    assertThat(setting()).isEqualTo(inserted);
  }
}
