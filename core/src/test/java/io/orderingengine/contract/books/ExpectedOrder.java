package io.orderingengine.contract.books;

import static io.orderingengine.order.OrderHistoryType.ACCEPTED;
import static io.orderingengine.order.OrderHistoryType.CANCELLED;
import static io.orderingengine.order.OrderHistoryType.CHARGED_BACK;
import static io.orderingengine.order.OrderHistoryType.COUPON_CHANGED;
import static io.orderingengine.order.OrderHistoryType.COUPON_RETURNED;
import static io.orderingengine.order.OrderHistoryType.EXPIRED;
import static io.orderingengine.order.OrderHistoryType.OTHER_CHANGE;
import static io.orderingengine.order.OrderHistoryType.PAID;
import static io.orderingengine.order.OrderHistoryType.PAYMENT_RECEIVED;
import static io.orderingengine.order.OrderHistoryType.PLACED;
import static io.orderingengine.order.OrderHistoryType.REFUNDED;
import static io.orderingengine.order.OrderHistoryType.REFUND_FAILED;
import static io.orderingengine.order.OrderHistoryType.REFUND_PAID_MANUALLY;
import static io.orderingengine.order.OrderHistoryType.REFUND_SENT;
import static io.orderingengine.order.OrderHistoryType.REINSTATED;
import static io.orderingengine.order.OrderHistoryType.RETURNED_TO_BALANCE;
import static io.orderingengine.order.OrderHistoryType.SHIPMENT_VOIDED;
import static io.orderingengine.order.OrderHistoryType.SHIPPED;

import io.orderingengine.contract.books.ExpectedInvoice.Item;
import io.orderingengine.contract.books.ExpectedOrderHistory.Step;
import io.orderingengine.contract.books.ShopFacade.Call;
import io.orderingengine.contract.books.ShopFacade.Cart;
import io.orderingengine.contract.books.ShopFacade.Operation;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Amounts;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The expected state of one order. Converts each accepted call into {@link ExpectedOrderHistory}
 * entries.
 */
final class ExpectedOrder {
  final long id;
  final Instant placedAt;
  final ExpectedInvoice invoice;
  final ExpectedOrderAmounts money;
  final ExpectedOrderHistory journal;
  final List<Parcel> parcels = new ArrayList<>();
  private final ExpectedWriteOff writeOff = new ExpectedWriteOff();
  boolean isPaidByReturn;
  private Instant deadline;
  private boolean isAccepted;

  /** A shipment. Its units are cleared when it is voided. */
  record Parcel(Map<Item, Long> units, String reference) {}

  ExpectedOrder(long id, Cart cart, boolean sharesRefunds, ApiVersion api, Instant now) {
    this.id = id;
    placedAt = now;
    invoice = new ExpectedInvoice(cart);
    journal = new ExpectedOrderHistory(new ExpectedRevenue(invoice));
    money = new ExpectedOrderAmounts(invoice, sharesRefunds, api);
    deadline = cart.payWithin() == null ? now : now.plus(cart.payWithin());
    journal.begin(now, cart.reason());
    post(PLACED, invoice.amount(), invoice.sum(Item::left));
    addPoints(
        cart.payWithin() == null ? invoice.amount() : Math.min(cart.points(), invoice.amount()));
    payIfCovered();
  }

  boolean isUnpaid() {
    return !money.wasPaid && !money.isCancelled;
  }

  boolean awaitsPayment() {
    return isUnpaid() && !isAccepted;
  }

  boolean hasUnitsToShip() {
    return invoice.sum(item -> item.toShip) > 0;
  }

  long writtenOff() {
    return writeOff.covered(money.due(), isUnpaid());
  }

  List<Parcel> parcels(String reference) {
    return parcels.stream().filter(each -> Objects.equals(each.reference(), reference)).toList();
  }

  /** Records a call that the engine has accepted. */
  void book(Call call, Voucher coupon, Instant now) {
    journal.begin(now, call.reason());
    switch (call.verb()) {
      case RECEIVED -> receive(money.payment(call.payment()), call.amount());
      case REFUNDED, REFUND_FAILED, REVERSED, REINSTATED, REFUND_MANUALLY -> record(call);
      case PAY -> pay(money.api == ApiVersion.CURRENT ? money.unpaidPrice() : money.expected());
      case PAY_FROM_BALANCE ->
          pay(Math.min(call.amount() - money.paidFromBalance, money.unpaidPrice()));
      case COLLECT -> collect(money.due());
      case COLLECT_PART -> collect(call.amount());
      case APPLY_COUPON, REMOVE_COUPON -> changeCoupon(coupon);
      case CHANGE_DEADLINE -> changeDeadline(Instant.ofEpochSecond(call.subject()), call.reason());
      case ACCEPT_UNPAID -> accept();
      case SHIP -> shipRest();
      case SHIP_PART -> ship(Map.of(invoice.item(call.subject()), call.units()), call.reference());
      case VOID_SHIPMENT -> voidShipment(parcels(call.reference()).get(0));
      case WRITE_OFF -> writeOff();
      case WAIVE -> refund(0, () -> invoice.refund(money.unpaidPrice()));
      case REFUND, WAIVE_PART -> refund(0, () -> invoice.refund(call.amount()));
      case REFUND_ITEMS, REFUND_SHIPPED, REFUND_UNSHIPPED -> refundItems(call);
      case CANCEL, RETURN_UNPAID, RETURN_ALL_UNPAID -> cancel(CANCELLED);
      case RETURN_COUPON -> returnCoupon();
    }
    payIfCovered();
    returnUnowedPayment();
    writeOff.noteDue(money.due(), isUnpaid());
  }

  /**
   * Returns the balance payment that version 6 accepted for a dashboard refund, as any later call
   * does.
   */
  private void returnUnowedPayment() {
    money.release();
    Money returned = journal.held().balance().minus(money.held().balance());
    if (returned.isPositive()) {
      post(RETURNED_TO_BALANCE, returned.amount(), 0);
    }
  }

  /** Records a refund that the engine has sent to the provider. */
  void bookSent(Call refund, Instant now) {
    journal.begin(now, null);
    ExpectedPayment payment = money.payment(refund.payment());
    if (money.api == ApiVersion.REPAYMENTS) {
      payment.sentWithoutId += refund.amount();
      post(new Step(REFUND_SENT, refund.amount(), 0, payment.id, null));
    } else {
      payment.events.add(refund);
      post(step(refund));
    }
  }

  void expireIfOverdue(Instant now) {
    if (awaitsPayment() && !now.isBefore(deadline)) {
      journal.begin(now, null);
      cancel(EXPIRED);
    }
  }

  private void post(OrderHistoryType type, long amount, long units) {
    post(new Step(type, amount, units, null, null));
  }

  private void post(Step step) {
    journal.add(step, money.held());
  }

  private boolean isCovered() {
    return isUnpaid() && (money.due() == 0 || money.expected() == 0);
  }

  private void payIfCovered() {
    if (isCovered()) {
      postPayment(0, null);
    }
  }

  private void postPayment(long amount, String payment) {
    boolean completes = isCovered();
    if (completes) {
      sell();
    }
    post(new Step(completes ? PAID : PAYMENT_RECEIVED, amount, 0, payment, null));
  }

  private void sell() {
    money.wasPaid = true;
    Money byProviders = Money.of(invoice.amount() - money.deducted - money.paidFromBalance);
    journal.revenue.sell(new Amounts(Money.of(money.paidFromBalance), byProviders));
  }

  private void pay(long morePoints) {
    if (isUnpaid()) {
      addPoints(morePoints);
    } else if (money.isReversed()) {
      collect(money.due());
    }
  }

  private void collect(long amount) {
    long ofPrice = money.unpaidPrice();
    if (amount <= ofPrice) {
      addPoints(amount);
      return;
    }
    boolean wasUnpaid = isUnpaid();
    money.paidFromBalance += ofPrice;
    if (ofPrice > 0 && isCovered()) {
      sell();
    }
    long rest = Math.min(amount - ofPrice, money.due());
    money.paidForChargebacks += rest;
    if (wasUnpaid && !isUnpaid()) {
      post(PAID, ofPrice + rest, 0); // one debit is one entry
    } else if (ofPrice + rest > 0) {
      postPayment(ofPrice + rest, null);
    }
    if (rest > 0) {
      // The entries that return money collected for a provider's excess refund are unspecified.
      journal.isApproximate |= money.paidForChargebacks > money.debts();
    }
  }

  private void addPoints(long more) {
    money.paidFromBalance += more;
    if (more > 0) {
      postPayment(more, null);
    } else if (more < 0) {
      post(RETURNED_TO_BALANCE, -more, 0);
    }
  }

  /**
   * Records that a payment was received, and then applies the payment's events that arrived too
   * early. The history entry for the payment shows their combined effect on the balance.
   */
  private void receive(ExpectedPayment payment, long total) {
    long more = total - payment.received;
    if (more <= 0) {
      return;
    }
    payment.received = total;
    List<Call> early = List.copyOf(payment.early);
    payment.early.clear();
    payment.events.addAll(early);
    money.release();
    payment.events.removeAll(early);
    postPayment(more, payment.id);
    for (Call event : early) {
      journal.removePlaceholder(event.reason());
      payment.events.add(event);
      post(step(event));
    }
  }

  private void record(Call event) {
    ExpectedPayment payment = money.payment(event.payment());
    if (event.verb() != Operation.REFUND_MANUALLY && payment.has(event.verb(), event.reference())) {
      return;
    }
    if (event.verb() == Operation.REVERSED) {
      writeOff.noteReversal();
    }
    if (payment.received == 0) {
      payment.early.add(event);
      postReason(event.reason());
    } else {
      journal.isApproximate |= payment.sentWithoutId > 0 && event.verb() == Operation.REFUNDED;
      payment.report(event, money.api == ApiVersion.REPAYMENTS);
      money.release();
      post(step(event));
    }
  }

  private static Step step(Call event) {
    OrderHistoryType type =
        switch (event.verb()) {
          case REFUNDED -> REFUND_SENT;
          case REFUND_FAILED -> REFUND_FAILED;
          case REVERSED -> CHARGED_BACK;
          case REINSTATED -> REINSTATED;
          default -> REFUND_PAID_MANUALLY;
        };
    String payment = type == REFUND_PAID_MANUALLY ? null : event.payment();
    return new Step(type, event.amount(), 0, payment, event.reference());
  }

  private void changeCoupon(Voucher coupon) {
    if (!Objects.equals(coupon, invoice.coupon)) {
      invoice.apply(coupon);
      money.paidFromBalance = Math.min(money.paidFromBalance, invoice.amount());
      post(COUPON_CHANGED, invoice.amount(), 0);
    }
  }

  private void changeDeadline(Instant newDeadline, String reason) {
    if (!newDeadline.equals(deadline)) {
      if (money.api == ApiVersion.VERSION_7) {
        postReason(reason);
      } else {
        post(new Step(OTHER_CHANGE, 0, 0, null, "deadline " + newDeadline));
      }
    }
    deadline = newDeadline;
  }

  private void postReason(String reason) {
    if (reason != null) {
      post(OTHER_CHANGE, 0, 0);
    }
  }

  private void writeOff() {
    if (writtenOff() < money.due()) {
      writeOff.begin(money.due());
      if (isUnpaid()) {
        journal.revenue.countReceipts();
      }
      post(OrderHistoryType.WRITTEN_OFF, money.due(), 0);
    }
  }

  private void accept() {
    if (awaitsPayment()) {
      isAccepted = true;
      post(ACCEPTED, 0, 0);
    }
  }

  private void shipRest() {
    if (hasUnitsToShip()) {
      ship(
          invoice.items.stream().collect(Collectors.toMap(item -> item, item -> item.toShip)),
          null);
    }
  }

  private void ship(Map<Item, Long> units, String reference) {
    var parcel = new Parcel(new HashMap<>(units), reference);
    parcels.add(parcel);
    units.forEach((item, count) -> item.toShip -= count);
    post(SHIPPED, parcel);
  }

  private void voidShipment(Parcel parcel) {
    if (!parcel.units().isEmpty()) {
      parcel.units().forEach((item, count) -> item.toShip += count);
      writeOff.end();
      post(SHIPMENT_VOIDED, parcel);
      parcel.units().clear();
    }
  }

  private void post(OrderHistoryType type, Parcel parcel) {
    long units = parcel.units().values().stream().mapToLong(Long::longValue).sum();
    post(new Step(type, 0, units, null, parcel.reference()));
  }

  private void refundItems(Call call) {
    Item item = invoice.item(call.subject());
    if (call.verb() != Operation.REFUND_SHIPPED && item.toShip > 0) {
      item.toShip -= call.units();
    }
    boolean wasUnpaid = isUnpaid();
    refund(call.units(), () -> invoice.refund(item, call.units(), call.amount()));
    isPaidByReturn |= wasUnpaid && (money.wasPaid || isCovered());
  }

  private void refund(long units, Runnable grant) {
    long before = invoice.refunded();
    long deductible = money.unpaidPrice();
    grant.run();
    long amount = invoice.refunded() - before;
    money.deducted += Math.min(deductible, amount);
    journal.waive(units == 0 ? Math.min(deductible, amount) : 0);
    money.release();
    if (isUnpaid() && money.isUndone()) {
      undo(deductible, amount, units);
    } else if (deductible > 0 && amount > deductible) {
      journal.add(new Step(REFUNDED, deductible, units, null, null), journal.held());
      sell();
      journal.add(new Step(PAID, 0, 0, null, null), journal.held());
      post(REFUNDED, amount - deductible, 0);
    } else {
      post(REFUNDED, amount, units);
    }
  }

  private void undo(long deducted, long amount, long units) {
    if (amount > deducted) {
      journal.add(new Step(REFUNDED, deducted, units, null, null), journal.held());
      post(REFUNDED, amount - deducted, 0);
    } else {
      post(REFUNDED, amount, units);
    }
    cancel(CANCELLED);
  }

  private void cancel(OrderHistoryType type) {
    if (money.isCancelled) {
      return;
    }
    journal.isApproximate |= money.api.isVersion6() && invoice.refunded() == invoice.amount();
    if (!money.wasPaid || parcels.stream().anyMatch(parcel -> !parcel.units().isEmpty())) {
      journal.revenue.takeBack();
    }
    money.isCancelled = true;
    money.release();
    post(type, journal.held().minus(money.held()).total().amount(), invoice.sum(Item::left));
  }

  private void returnCoupon() {
    if (invoice.coupon != null && !money.isCancelled) {
      invoice.coupon = null;
      post(COUPON_RETURNED, 0, 0);
    }
  }
}
