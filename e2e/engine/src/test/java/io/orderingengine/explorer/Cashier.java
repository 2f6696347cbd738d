package io.orderingengine.explorer;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Collects or writes off amounts due, corrects transfers, and turns pending refunds into store
 * credit and back.
 */
public record Cashier(SmallShop shop) {
  public static final String MISTYPED = "mistyped";

  /** Bounds the wait for a refund to need an operator, and keeps the wait below an hour. */
  private static final int MAX_ROUNDS = 4;

  void collectAll() {
    long due = due();
    collect(due, () -> shop.payments.collect(shop.id, shop.newId()).isAccepted());
  }

  void collect(long amount) {
    collect(
        amount, () -> shop.payments.collect(shop.id, Money.of(amount), shop.newId()).isAccepted());
  }

  private void collect(long amount, BooleanSupplier call) {
    long due = due();
    long points = shop.pointsSpent();
    long owed = shop.owed();
    boolean isAccepted = call.getAsBoolean();
    long taken = isAccepted ? amount : 0;
    shop.require(isAccepted == (due > 0 && amount <= due), "at most the amount due is collectable");
    shop.require(
        shop.pointsSpent() == points + taken && due() == due - taken && shop.owed() == owed,
        "collecting moves its amount from the balance to the order");
  }

  /** Collects the price of a further order. */
  void collect(Clerk.Invoice invoice) {
    long points = shop.pointsSpent();
    shop.mustAccept(shop.payments.collect(invoice.id, shop.newId()), "an invoice can be collected");
    invoice.paid += shop.pointsSpent() - points;
    invoice.collected += shop.pointsSpent() - points;
  }

  void type(String reference, long amount) {
    shop.mustAccept(
        shop.payments.recordTransfer(shop.id, reference, Money.of(amount)), "a transfer is a fact");
  }

  /** Records a transfer that never came, then another amount in its place, and corrects both. */
  void mistypeAndCorrect(boolean isNextDay) {
    String reference = shop.newId();
    Order before = shop.order();
    List<Long> money = List.of(due(), shop.pointsSpent(), shop.owed());
    long amount = due() + 100;
    type(reference, amount);
    if (isNextDay) {
      new Shopkeeper(shop).closeDay();
    } else {
      correct(reference);
      type(reference, 1);
    }
    correct(reference);
    type(reference, amount);
    shop.require(
        before.state() == shop.order().state()
            && money.equals(List.of(due(), shop.pointsSpent(), shop.owed())),
        "a correction undoes a mistyped transfer, even if that is imported again");
    shop.hasCorrection = true;
  }

  void correct(String reference) {
    String paymentId = shop.payments.findTransfer(reference).orElseThrow().paymentId();
    shop.mustAccept(
        shop.payments.correctPayment(shop.id, paymentId, Money.ZERO),
        "a transfer can be corrected");
  }

  void writeOff() {
    List<Long> money = List.of(shop.pointsSpent(), shop.owed());
    if (shop.payments.writeOff(shop.id).isAccepted()) {
      shop.bill.isWrittenOff = true;
      shop.bill.wasEverWrittenOff = true;
      shop.bill.writtenOffInvoice =
          shop.clerk.isUnpaid() ? Math.max(shop.bill.writtenOffInvoice, due()) : 0;
    }
    shop.require(
        shop.toShip() > 0 || shop.outstanding(shop.id) == 0,
        "a write-off ends any outstanding amount, once nothing is left to ship");
    shop.require(
        money.equals(List.of(shop.pointsSpent(), shop.owed())), "a write-off moves no money");
  }

  /** Offers store credit for the oldest pending refund. */
  void creditRefund() {
    PendingRefund refund = pending().get(0);
    long points = shop.pointsSpent();
    long owed = shop.owed();
    boolean isAccepted = shop.payments.settleAsStoreCredit(refund.id(), shop.newId()).isAccepted();
    long credit = isAccepted ? refund.amount().amount() : 0;
    shop.bill.credit += credit;
    shop.require(
        isAccepted || shop.provider.hasTimedOut, "a refund with a known outcome can be credited");
    shop.require(
        !isAccepted || !shop.provider.hasUnrecordedAttempt(),
        "a refund that the provider may have made is not credited");
    shop.require(
        shop.pointsSpent() == points - credit && shop.owed() == owed - credit,
        "a credited refund moves its amount to the balance");
  }

  /** Turns the store credit, except for {@code kept}, into a refund to the card. */
  void refundCredit(long kept) {
    long credit = shop.bill.credit - kept;
    long points = shop.pointsSpent();
    long owed = shop.owed();
    shop.mustAccept(
        kept == 0
            ? shop.payments.refundStoreCredit(shop.id, shop.newId())
            : shop.payments.refundStoreCredit(shop.id, Money.of(credit), shop.newId()),
        "unspent credit can go to the card");
    shop.bill.credit = kept;
    long taken = shop.pointsSpent() - points;
    shop.require(
        taken <= credit && shop.owed() - owed <= taken,
        "the card gets at most what the balance gives back");
    shop.require(
        shop.orders.account(shop.id).orElseThrow().storeCredit().equals(Money.of(kept)),
        "only the kept store credit is left");
  }

  /** Sends refunds over a network that loses every request or every response. */
  void timeOut(Provider.Loss loss) {
    shop.provider.isDown = false;
    shop.provider.loss = loss;
    var unused = shop.engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
    shop.provider.loss = Provider.Loss.NONE;
  }

  /** Follows the message of {@code RefundOutcomeUnknown}, while the requests keep timing out. */
  void confirmRefundNotMade() {
    shop.clerk.recordWebhooks();
    shop.clock.advance(shop.provider.lease());
    for (int round = 0; round < MAX_ROUNDS && shop.owed() > 0 && stuck().isEmpty(); round++) {
      timeOut(Provider.Loss.REQUEST);
      shop.clock.advance(shop.provider.lease());
    }
    List<Long> money = List.of(shop.pointsSpent(), shop.owed());
    if (shop.owed() > 0) {
      shop.require(
          stuck()
              .map(refund -> shop.payments.confirmRefundNotMade(refund.id()).isAccepted())
              .orElse(false),
          "an operator can end an unknown outcome");
      shop.provider.hasTimedOut = false;
    }
    shop.require(
        money.equals(List.of(shop.pointsSpent(), shop.owed())), "a confirmation moves no money");
  }

  private Optional<PendingRefund> stuck() {
    return pending().stream()
        .filter(refund -> refund.status() == PendingRefund.Status.NEEDS_OPERATOR)
        .findFirst();
  }

  private List<PendingRefund> pending() {
    return shop.payments.pendingRefunds(shop.id);
  }

  private long due() {
    return shop.order().toPay().amount();
  }
}
