package io.orderingengine.contract.wallet;

import java.util.function.Consumer;

/** What can happen to a wallet. An action that is impossible in a state does nothing. */
public enum WalletAction {
  PLACE(Wallet::place),
  PAY(wallet -> wallet.pay(/* isFurtherPayment= */ false)),
  PAY_AGAIN(wallet -> wallet.pay(/* isFurtherPayment= */ true)),
  DASHBOARD_REFUND(Wallet::refundInDashboard),
  DISPUTE_SOME(wallet -> wallet.dispute(Wallet.SOME)),
  DISPUTE_ALL(wallet -> wallet.dispute(Wallet.TOP_UP)),
  WIN_DISPUTES(Wallet::winDisputes),
  REFUND_FAILS(Wallet::failRefund),
  HOLD_WEBHOOKS(Wallet::holdWebhooks),
  RECORD_WEBHOOKS(Wallet::recordWebhooks),
  REPEAT_WEBHOOK(Wallet::repeatWebhook),
  BUY(Wallet::buy),
  CANCEL_PURCHASE(Wallet::cancelPurchase),
  VOUCHER(Wallet::giveVoucher),
  PAY_OUT_SOME(wallet -> wallet.payOut(Wallet.SOME)),
  PAY_OUT_ALL(Wallet::payOutAll),
  SEND_PAYOUTS(wallet -> wallet.sendPayouts(/* isRefused= */ false)),
  PROVIDER_REFUSES(wallet -> wallet.sendPayouts(/* isRefused= */ true)),
  RETURN_PAYOUT(Wallet::returnPayout),
  COLLECT(Wallet::collect),
  WRITE_OFF(Wallet::writeOff),
  CANCEL(Wallet::cancel),
  NEXT_DAY(Wallet::nextDay);

  @SuppressWarnings("ImmutableEnumChecker") // stateless
  final Consumer<Wallet> effect;

  WalletAction(Consumer<Wallet> effect) {
    this.effect = effect;
  }
}
