package io.orderingengine.explorer.pairs;

import static io.orderingengine.explorer.ShopAction.DISPUTE_ALL;
import static io.orderingengine.explorer.ShopAction.PAY_BY_CARD;
import static io.orderingengine.explorer.ShopAction.REFUND_SOME;

import io.orderingengine.contract.edit.EditAction;
import io.orderingengine.contract.edit.EditedOrder;
import io.orderingengine.contract.wallet.Wallet;
import io.orderingengine.contract.wallet.WalletAction;
import io.orderingengine.explorer.Call;
import io.orderingengine.explorer.Cart;
import io.orderingengine.explorer.Cashier;
import io.orderingengine.explorer.EditPath;
import io.orderingengine.explorer.Explorer;
import io.orderingengine.explorer.Explorer.Path;
import io.orderingengine.explorer.ShopAction;
import io.orderingengine.explorer.SmallShop;
import io.orderingengine.explorer.Step;
import io.orderingengine.explorer.StoredRows;
import io.orderingengine.explorer.WalletPath;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A state from which two calls start, and the calls that the explorer makes in that state. */
public final class PairStart {
  /** The paths of orders and of wallets. */
  static final List<Record> PATHS =
      Stream.of(
              WalletPath.STARTS,
              EditPath.STARTS,
              Explorer.STARTS,
              Explorer.SHALLOW_STARTS,
              List.of(
                  Path.of(Cart.CARD_ONLY, PAY_BY_CARD, DISPUTE_ALL),
                  Path.of(Cart.CARD_ONLY, PAY_BY_CARD, REFUND_SOME),
                  Path.of(Cart.TAX_INCLUDED, ShopAction.MISTYPE_TRANSFER),
                  Path.of(Cart.CARD_ONLY, ShopAction.MISTYPE_TRANSFER, ShopAction.CORRECT_TRANSFER),
                  Path.of(Cart.CARD_ONLY, ShopAction.MISTYPE_HALF_TRANSFER, ShopAction.NEXT_DAY)))
          .<Record>flatMap(List::stream)
          .toList();

  /** The explorer's queries, and calls that no action makes. */
  private static final List<Consumer<SmallShop>> FURTHER_CALLS =
      List.of(
          Explorer::inspect,
          SmallShop::state,
          PairStart::correctOrPay,
          shop -> attempt(shop.orders.details(shop.id)),
          shop -> attempt(shop.orders.account(shop.id)),
          shop -> attempt(shop.orders.cancel(shop.id, shop.newId())),
          shop -> attempt(shop.orders.ship(shop.id, NewShipment.of(shop.mug, 2), shop.newId())),
          shop -> attempt(shop.orders.place(oneMug(shop))),
          shop -> attempt(shop.orders.place(oneMug(shop).hold("other").replacing(shop.id))),
          shop -> attempt(shop.orders.hold(shop.id, "other")),
          shop -> attempt(shop.engine.reports().openInvoices(ZoneOffset.UTC, SmallShop.PAGE)),
          shop -> attempt(shop.orders.checkout(oneMug(shop).replacing(shop.id))),
          shop -> attempt(shop.orders.place(oneMug(shop).metadata("address", "1 Main St"))),
          shop ->
              shop.payments
                  .pendingRefunds(shop.id)
                  .forEach(refund -> attempt(shop.payments.recordManualRefund(refund.id()))));

  final String name;
  final boolean isWallet;
  final StoredRows rows;
  public final Instant time;

  /** The provider's last refund in {@link #rows}, or null. */
  private PaymentEvent lastRefund;

  private final Map<String, Call> calls = new TreeMap<>();

  record Pair(Call first, Call second) {
    @Override
    public String toString() {
      return first + " | " + second;
    }
  }

  static PairStart of(Record path) {
    if (path instanceof EditPath edits) {
      return new PairStart(edits);
    }
    return path instanceof WalletPath wallet ? new PairStart(wallet) : new PairStart((Path) path);
  }

  private PairStart(Path path) {
    name = path.cart() + " " + path.steps();
    isWallet = false;
    OrderingStore store = InMemoryStore.create();
    var shop = new SmallShop(path.cart(), store);
    try (shop.engine) {
      path.steps().forEach(shop::perform);
      rows = StoredRows.of(store);
      time = shop.clock.instant().plusSeconds(1);
      lastRefund = shop.provider.lastRefund;
      Stream.of(ShopAction.values())
          .filter(action -> action.isPossible(shop))
          .forEach(action -> recordCalls(path, copy -> copy.perform(Step.of(action))));
    }
    FURTHER_CALLS.forEach(calls -> recordCalls(path, calls));
  }

  private PairStart(WalletPath path) {
    name = path.toString();
    isWallet = true;
    OrderingStore store = InMemoryStore.create();
    try (Wallet wallet = path.run(store, engine -> engine)) {
      rows = StoredRows.of(store);
      time = wallet.now().plusSeconds(1);
    }
    for (WalletAction action : WalletAction.values()) {
      List<Call> made = new ArrayList<>();
      try (Wallet wallet =
          path.run(InMemoryStore.create(), engine -> Call.recording(engine, made::add))) {
        made.clear();
        wallet.perform(action);
        made.forEach(call -> calls.put(Race.withoutRandomValues(call), call));
      }
    }
  }

  private PairStart(EditPath path) {
    name = path.toString();
    isWallet = false;
    OrderingStore store = InMemoryStore.create();
    try (EditedOrder order = path.run(store, engine -> engine)) {
      rows = StoredRows.of(store);
      time = order.now().plus(Duration.ofHours(1)); // a pending edit is overdue
    }
    for (EditAction action : EditAction.values()) {
      List<Call> made = new ArrayList<>();
      try (EditedOrder order =
          path.run(InMemoryStore.create(), engine -> Call.recording(engine, made::add))) {
        made.clear();
        order.perform(action);
        made.forEach(call -> calls.put(Race.withoutRandomValues(call), call));
      }
    }
  }

  /**
   * Returns all pairs whose second call changes this state; any other call cannot disturb the
   * first. A call also meets its own retry, which has the same idempotency key.
   */
  List<Pair> pairs() {
    List<Pair> pairs = new ArrayList<>();
    var race = new Race(new MemoryStage(), this);
    for (Call second : calls.values().stream().filter(race::changesRows).toList()) {
      calls.values().forEach(first -> pairs.add(new Pair(first, second.withOtherKey())));
      if (!second.equals(second.withOtherKey())) {
        pairs.add(new Pair(second, second));
      }
    }
    return pairs;
  }

  /** Runs an action in a new shop, whose rows have the same ids as {@link #rows}. */
  private void recordCalls(Path path, Consumer<SmallShop> action) {
    List<Call> made = new ArrayList<>();
    var shop =
        new SmallShop(
            path.cart(), InMemoryStore.create(), engine -> Call.recording(engine, made::add));
    try (shop.engine) {
      path.steps().forEach(shop::perform);
      made.clear();
      action.accept(shop);
      for (Call call : made) {
        Call adapted = call.withArguments(this::withStoredRefundKey);
        calls.put(Race.withoutRandomValues(adapted), adapted);
      }
    }
  }

  /** Replaces a webhook's refund key, which is random in each shop. */
  private Object withStoredRefundKey(Object argument) {
    return argument instanceof PaymentEvent event && event.refundKey() != null && lastRefund != null
        ? event.withRefundKey(lastRefund.refundKey())
        : argument;
  }

  private static void correctOrPay(SmallShop shop) {
    for (Transfer wrong : shop.payments.transfers(shop.id)) {
      attempt(shop.payments.findTransfer(Cashier.MISTYPED));
      attempt(shop.payments.correctPayment(shop.id, wrong.paymentId(), Money.of(100)));
      attempt(shop.payments.correctPayment(shop.id, wrong.paymentId(), Money.ZERO));
      for (String reference : List.of(Cashier.MISTYPED, "real")) {
        attempt(shop.payments.recordTransfer(shop.id, reference, Money.of(shop.bill.total() + 1)));
      }
      attempt(shop.payments.recordTransfer(shop.id, Cashier.MISTYPED, Money.of(7)));
    }
  }

  private static Checkout oneMug(SmallShop shop) {
    return Checkout.by(shop.user).item(shop.mug, 1);
  }

  private static void attempt(Object unused) {}
}
