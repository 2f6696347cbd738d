package io.orderingengine.explorer;

import static io.orderingengine.contract.wallet.WalletAction.BUY;
import static io.orderingengine.contract.wallet.WalletAction.DISPUTE_ALL;
import static io.orderingengine.contract.wallet.WalletAction.DISPUTE_SOME;
import static io.orderingengine.contract.wallet.WalletAction.HOLD_WEBHOOKS;
import static io.orderingengine.contract.wallet.WalletAction.PAY;
import static io.orderingengine.contract.wallet.WalletAction.PAY_OUT_SOME;
import static io.orderingengine.contract.wallet.WalletAction.PLACE;
import static io.orderingengine.contract.wallet.WalletAction.SEND_PAYOUTS;
import static io.orderingengine.contract.wallet.WalletAction.VOUCHER;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.wallet.Wallet;
import io.orderingengine.contract.wallet.WalletAction;
import io.orderingengine.spi.OrderingStore;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A sequence of actions on a wallet. Each acts on the newest top-up, payment or webhook. */
public record WalletPath(List<WalletAction> actions) {
  public static final List<WalletPath> STARTS =
      List.of(
          of(),
          of(PLACE),
          of(PLACE, HOLD_WEBHOOKS, PAY, DISPUTE_SOME),
          of(PLACE, PAY, BUY, PLACE, PAY),
          of(PLACE, PAY, DISPUTE_SOME, PAY_OUT_SOME),
          of(PLACE, PAY, PAY_OUT_SOME, SEND_PAYOUTS, BUY, DISPUTE_ALL, VOUCHER));

  private static WalletPath of(WalletAction... actions) {
    return new WalletPath(List.of(actions));
  }

  WalletPath then(WalletAction action) {
    return new WalletPath(Stream.concat(actions.stream(), Stream.of(action)).toList());
  }

  public Wallet run(OrderingStore store, UnaryOperator<OrderingEngine> view) {
    var wallet = new Wallet(store, view, size -> size - 1);
    actions.forEach(wallet::perform);
    return wallet;
  }
}
