package io.orderingengine.contract.wallet;

import static io.orderingengine.contract.wallet.Wallet.FIRST_DAY;
import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.List;

/** Compares a wallet's engine with its model, and with the provider's statement. */
record WalletChecks(Wallet wallet, OrderingEngine engine, WalletModel model) {
  WalletChecks(Wallet wallet) {
    this(wallet, wallet.engine, wallet.model);
  }

  void compare() {
    assertThat(engine.balances().find(wallet.user).orElseThrow().amount())
        .as("the balance")
        .isEqualTo(Money.of(model.balance));
    model.topUps.forEach(this::compare);
  }

  private void compare(WalletModel.TopUp topUp) {
    Order order = engine.orders().find(topUp.id).orElseThrow();
    long due = topUp.state == OrderState.AWAITING_PAYMENT ? Wallet.TOP_UP : topUp.debt();
    long pending =
        engine.payments().pendingRefunds(topUp.id).stream()
            .mapToLong(each -> each.amount().amount())
            .sum();
    assertThat(
            List.of(
                order.state(), order.toPay().amount(), pending, order.heldFromBalance().amount()))
        .as("state, amount due, pending payouts and collected amount")
        .containsExactly(topUp.state, due, topUp.pending, topUp.collected);
    OrderAccount account = engine.orders().account(topUp.id).orElseThrow();
    assertThat(
            List.of(
                account.sales(), account.storeCredit(), account.revenue(), account.writtenOff()))
        .as("sales, store credit, net and written off")
        .map(Money::amount)
        .containsExactly(0L, 0L, -topUp.debt(), topUp.isWrittenOff ? topUp.debt() : 0);
    assertThat(engine.orders().history(topUp.id))
        .map(OrderHistoryEntry::type)
        .doesNotContain(
            OrderHistoryType.UNEXPLAINED, OrderHistoryType.STORE_CREDIT, OrderHistoryType.PAID);
  }

  void end() {
    wallet.recordWebhooks();
    wallet.sendPayouts(/* isRefused= */ false);
    for (int left = wallet.pending().size(); left > 0; left--) {
      wallet.returnPayout();
    }
    model.topUps.forEach(each -> wallet.collect());
    model.topUps.forEach(each -> wallet.writeOff());
    wallet.nextDay();
    compare();
    assertThat(engine.reports().openWork()).isEqualTo(new OpenWork(0, 0, 0, 0, 0, 0, 0));
    assertThat(wallet.pending()).isEmpty();
    closeBooks();
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private void closeBooks() {
    List<PaymentEvent> statement = wallet.cards.values().stream().flatMap(List::stream).toList();
    long debts = model.topUps.stream().mapToLong(WalletModel.TopUp::debt).sum();
    assertThat(model.balance - debts + model.spent)
        .as("all money comes from a card or a voucher")
        .isEqualTo(WalletModel.held(statement) + model.vouchers);
    LocalDate last = FIRST_DAY.plusDays(wallet.closedDays.size() - 1);
    PeriodTotals totals = engine.reports().totals(FIRST_DAY, last, UTC);
    assertThat(totals.days()).as("closed days").map(DayTotals::totals).isEqualTo(wallet.closedDays);
    assertThat(totals.total().revenue().total()).isEqualTo(Money.of(model.spent - debts));
    BalanceTotals balances = engine.reports().balances(FIRST_DAY, last, UTC).total();
    assertThat(List.of(balances.topUps(), balances.withdrawals(), balances.storeCredit()))
        .map(Money::amount)
        .containsExactly(WalletModel.received(statement) + model.vouchers, model.paidOut, 0L);
    List<JournalLine> journal = JournalInvariants.assertHold(engine, FIRST_DAY, last, UTC);
    assertThat(journal).as("closed days").isEqualTo(wallet.closedLines);
    assertThat(
            List.of(
                JournalInvariants.sum(journal, JournalLine::providers),
                JournalInvariants.sum(journal, JournalLine::topUps)))
        .map(Money::amount)
        .containsExactly(WalletModel.held(statement), model.vouchers);
  }
}
