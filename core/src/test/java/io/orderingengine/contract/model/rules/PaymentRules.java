package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelPayment.Identity;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.payment.PaymentEvent;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The model's rules for provider payments. The model stores only payment events. From these events,
 * it derives each order's net payments, amount due and pending refunds. It does not assign refunds
 * to individual payments.
 */
public final class PaymentRules {
  private final ReferenceModel model;

  PaymentRules(ReferenceModel model) {
    this.model = model;
  }

  /** Returns the order's payments, except the refused ones. */
  static List<ModelPayment> accepted(Order order) {
    return order.payments.stream().filter(payment -> !payment.isRefused).toList();
  }

  private long held(ModelPayment payment) {
    return model.hasEffect(payment)
        ? payment.received
            - payment.sentWithoutId
            - model.refunded(payment)
            - model.reversed(payment)
        : 0;
  }

  private long netReversals(Order order) {
    long reversed =
        order.payments.stream()
            .filter(model::hasEffect)
            .mapToLong(payment -> model.reversed(payment) + model.possiblyReversed(payment))
            .sum();
    if (!order.is("PAID") || corrected(order) == 0) {
      return reversed;
    }
    long missing = order.providerPart() - order.deducted - reallyReceived(order);
    return reversed - corrected(order) + Math.max(0, Math.min(corrected(order), missing));
  }

  static long corrected(Order order) {
    return order.payments.stream().mapToLong(payment -> payment.corrected).sum();
  }

  private static long reallyReceived(Order order) {
    return accepted(order).stream().mapToLong(payment -> payment.received).sum() - corrected(order);
  }

  /** Returns whether a paid order has an amount due and a chargeback. */
  boolean isReversed(Order order) {
    return order.is("PAID") && due(order) > 0 && netReversals(order) > 0;
  }

  /** Returns the net reversals, plus the money that was refunded twice. */
  long debts(Order order) {
    long reversed = netReversals(order);
    long direct = order.credited + order.payments.stream().mapToLong(p -> p.refundedManually).sum();
    return reversed + Math.min(direct, Math.max(0, -held(order) - reversed));
  }

  /**
   * Returns the net amount that each payment contributes to the order. A refused payment
   * contributes only if its net amount is negative.
   */
  private LongStream shares(Order order) {
    return order.payments.stream()
        .mapToLong(
            payment -> payment.isRefused ? model.shareOfRefused(held(payment)) : held(payment));
  }

  long held(Order order) {
    return shares(order).sum() - order.credited;
  }

  /** Credits what a call through {@code asStoreCredit()} newly owes, and returns that amount. */
  long credit(Order order, long owedBefore) {
    long credit = model.isCrediting ? surplus(order) - owedBefore : 0;
    if (credit > 0) {
      order.credited += credit;
      order.credits.add(credit);
      model.move(order.user, credit, "TOP_UP", null, null);
    }
    return credit;
  }

  /** Returns whether the order's net payments or amount due overflow a {@code long}. */
  private boolean overflows(Order order) {
    BigInteger held =
        shares(order).mapToObj(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger due = BigInteger.valueOf(entitled(order)).subtract(held);
    return held.bitLength() >= Long.SIZE || due.bitLength() >= Long.SIZE;
  }

  /**
   * Returns the rejection for a payment event that caused an overflow. Also removes the payment if
   * it has no other events.
   */
  private String outOfRange(ModelPayment payment) {
    if (payment.received == 0 && payment.events.isEmpty()) {
      payment.order.payments.remove(payment);
      model.rows.providerPayments.remove(payment.reference);
    }
    return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", ResultFormat.ORDER_MONEY);
  }

  /**
   * Returns how much of the order's provider payments the shop may keep. Any amount that the
   * customer paid from the balance to cover a chargeback is subtracted.
   */
  long entitled(Order order) {
    long returned = model.providerShare(order, model.totalRefunds(order));
    return (order.is("CANCELLED") ? 0 : order.providerPart() - returned) - order.settled;
  }

  long due(Order order) {
    long shortfall = Math.max(0, entitled(order) - held(order));
    return order.paidAt == null
        ? shortfall
        : model.dueAfterChargeback(shortfall, Math.max(0, debts(order) - order.settled));
  }

  /**
   * Returns the net amount from provider payments that the shop will keep after the order's pending
   * refunds are sent.
   */
  private long kept(Order order) {
    return Math.min(held(order), entitled(order));
  }

  /**
   * Returns whether the order is fully refunded, by units or by amount. Refunds made in the
   * provider's dashboard are included.
   */
  boolean isRefunded(Order order) {
    long returned = model.totalRefunds(order);
    long points =
        order.amount() - order.providerPart() - (returned - model.providerShare(order, returned));
    boolean holdsNothing = kept(order) + order.settled + points <= 0;
    if (order.isWaived) {
      return order.isReturned();
    }
    return order.is("PAID")
        && !isReversed(order)
        && (order.isReturned() || (order.amount() > 0 && holdsNothing));
  }

  long surplus(Order order) {
    return Math.max(0, held(order) - entitled(order));
  }

  /**
   * Returns the sum of an order's pending refunds. The sum can exceed a {@code long} if several
   * payments were refused.
   */
  BigInteger owed(Order order) {
    return order.payments.stream()
        .filter(payment -> payment.isRefused)
        .map(payment -> BigInteger.valueOf(Math.max(0, held(payment))))
        .reduce(BigInteger.valueOf(model.owed(order, surplus(order))), BigInteger::add);
  }

  /** Returns the amount to credit back to a customer who covered a chargeback from the balance. */
  long releasable(Order order) {
    long beyondReversals = order.paidAt == null ? 0 : order.settled - Math.max(0, debts(order));
    return model.released(order, Math.max(surplus(order), beyondReversals));
  }

  /**
   * Returns the amount to credit to the balance when the order is cancelled. This is the amount
   * that the customer paid from the balance to cover chargebacks, reduced if the order's net
   * provider payments are negative.
   */
  long releasableOnCancel(Order order) {
    return Math.max(0, order.settled + Math.min(0, held(order)));
  }

  String record(Call.RecordEvent c) {
    if (c.amount() < (c.type() == PaymentEvent.Type.RECEIVED ? 0 : 1)) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    return model.onOrder("record", null, c.order(), null, c, order -> record(order, c));
  }

  String receive(Order order, Call.ReceiveAmountDue c) {
    String id = c.reference();
    return record(
        order, new Call.RecordEvent(order.id, PaymentEvent.Type.RECEIVED, id, id, due(order)));
  }

  private String record(Order order, Call.RecordEvent c) {
    ModelPayment known = model.rows.providerPayments.get(c.reference());
    if (known != null && known.order != order) {
      return ResultFormat.rejection("PAYMENT_OF_ANOTHER_ORDER", c.reference(), known.order.id);
    }

    if (c.type() == PaymentEvent.Type.RECEIVED) {
      return known != null && known.corrected > 0
          ? new TransferRules(model).repeat(known, c.amount())
          : receive(order, c.reference(), c.amount());
    }
    var identity = new Identity(c.type(), c.id());
    boolean isUntyped = known != null && c.id().equals(known.untypedId);
    Long recorded = known == null ? null : known.amountOf(identity);
    if (isUntyped && c.type() == PaymentEvent.Type.REVERSED) {
      recorded = known.untyped();
    }
    if (recorded != null && recorded != c.amount()) {
      return ResultFormat.rejection(
          "CONFLICTING_PAYMENT_EVENT", c.type(), c.id(), c.amount(), recorded);
    }
    if (isUntyped) {
      known.classify(c.type());
    } else if (known != null && known.events.containsKey(identity)) {
      return ResultFormat.line("order", order.id);
    }
    ModelPayment payment = payment(order, c.reference(), false);
    long unnamed = payment.sentWithoutId;
    if (ModelPayment.isRefund(c.type()) && recorded == null) {
      payment.sentWithoutId -= model.matchedAmount(payment, c.amount());
    }
    payment.events.put(identity, c.amount());
    if (overflows(order)) {
      payment.events.remove(identity);
      payment.sentWithoutId = unnamed;
      return outOfRange(payment);
    }
    if (payment.sentWithoutId < unnamed) {
      payment.matchedIds.add(c.id());
    }
    if (c.type() == PaymentEvent.Type.REFUNDED
        && payment.has(PaymentEvent.Type.REFUND_FAILED, c.id())) {
      return ResultFormat.line(
          "order", order.id); // a REFUND_FAILED event has already recorded this refund
    }
    return changed(order, payment, true);
  }

  String correct(Order order, Call.CorrectPayment c) {
    ModelPayment payment = model.rows.providerPayments.get(c.reference());
    if (payment == null
        || payment.order != order
        || !c.reference().startsWith(TransferRules.PREFIX)
        || c.total() > payment.received - model.reversed(payment)) {
      return ResultFormat.rejection("NOT_CORRECTABLE", order.id, c.reference());
    }
    long missing = payment.received - model.reversed(payment) - c.total();
    if (missing == 0) {
      return ResultFormat.line("order", order.id);
    }
    payment.corrected += missing;
    String id = "corrected-" + payment.events.size();
    payment.events.put(new Identity(PaymentEvent.Type.REVERSED, id), missing);
    if (!canBeReopened(order) || held(order) >= entitled(order) || wasReallyPaid(order)) {
      return changed(order, payment, true);
    }
    if (order.accepted == null) {
      Instant start = order.reopenedAt == null ? order.created : order.reopenedAt;
      Duration term = Duration.between(start, order.expires);
      order.expires = model.now.plus(Collections.max(List.of(term, Duration.ofDays(7))));
    }
    order.reopenedAt = model.now;
    order.status = "PLACED";
    order.paidAt = null;
    order.reference = null;
    order.isPaidByReturn = false;
    order.change(model, "PENDING");
    model.writeEvent("ORDER_MONEY_CHANGED", order, due(order));
    order.version++;
    model.writeEvent("ORDER_REOPENED", order, order.amount() - order.deducted);
    return ResultFormat.line("order", order.id);
  }

  private boolean wasReallyPaid(Order order) {
    return (model.rows.providerPayments.get(order.reference).corrected == 0
            && reallyReceived(order) >= entitled(order))
        || accepted(order).stream().anyMatch(each -> bringsWholePrice(order, each));
  }

  private boolean bringsWholePrice(Order order, ModelPayment payment) {
    return payment.received - payment.corrected >= entitled(order)
        && held(payment) + model.reversed(payment) + model.possiblyReversed(payment) > 0;
  }

  /** Returns whether nothing has happened to a paid order that an unpaid one could not do. */
  private boolean canBeReopened(Order order) {
    boolean hasMovedUnits = order.shippedItems > 0 || !order.returned.isEmpty();
    return order.is("PAID")
        && order.reference != null
        && model.totalRefunds(order) == order.deducted
        && order.withheld == 0
        && order.settled == 0
        && (order.accepted != null || !hasMovedUnits);
  }

  String receive(Order order, String reference, long reported) {
    ModelPayment known = model.rows.providerPayments.get(reference);
    long total = known == null ? reported : model.receivedAfter(known, reported);
    if (total <= (known == null ? 0 : known.received)) {
      return ResultFormat.line("order", order.id);
    }
    long kept = kept(order);
    long due = due(order);
    ModelPayment payment = payment(order, reference, false);
    long before = payment.received;
    payment.received = total;
    if (overflows(order)) {
      payment.received = before;
      return outOfRange(payment);
    }
    payment.modified = model.modified(payment.modified);
    if (order.is("PLACED") && before == 0 && !payment.isRefused && total >= due) {

      // Refunds and chargebacks that arrived before the payment apply after the order is paid.
      return paid(order, payment);
    }
    if (!order.is("CANCELLED") && order.reference == null && kept(order) == 0) {
      order.rowModified = model.modified(order.lastChange());
    }
    return changed(order, payment, kept(order) != kept || releasable(order) > 0);
  }

  private ModelPayment payment(Order order, String reference, boolean isRefused) {
    return model.rows.providerPayments.computeIfAbsent(
        reference,
        none -> {
          var payment = new ModelPayment(order, reference, isRefused, model.now);
          order.payments.add(payment);
          return payment;
        });
  }

  /** Updates the order and the balance after a new payment event. */
  private String changed(Order order, ModelPayment payment, boolean hasEvent) {
    long released = releasable(order);
    if (released > 0) {
      order.settled -= released;
      model.refund(order, released);
    }

    if (isCovered(order)) {
      return paid(order, payment);
    }
    if (hasEvent) {
      order.touch(model);
      model.writeEvent("ORDER_MONEY_CHANGED", order, due(order));
    } else {
      order.version++;
    }
    return ResultFormat.line("order", order.id);
  }

  /** Returns whether an unpaid order needs no further provider payment. */
  boolean isCovered(Order order) {
    return order.is("PLACED") && (due(order) == 0 || entitled(order) == 0);
  }

  /**
   * Marks an order as paid.
   *
   * @param last the provider payment that made the order fully paid, or null
   */
  String paid(Order order, ModelPayment last) {
    order.status = "PAID";
    order.change(model, order.hasRefunds ? model.refundStatus(order) : "PAID");
    order.paidAt = model.now;
    if (order.providerPart() > order.deducted) {
      ModelPayment largest = Collections.max(accepted(order), Comparator.comparingLong(this::held));
      order.reference = (last == null || last.isRefused ? largest : last).reference;
    }
    model.writeEvent("ORDER_PAID", order, order.amount() - order.deducted);
    return ResultFormat.line("order", order.id);
  }

  /** Returns one text line per order with pending refunds. The line shows their total. */
  List<String> owed() {
    return model.rows.orders.values().stream()
        .filter(order -> owed(order).signum() > 0)
        .map(order -> ResultFormat.line("owed", order.id, owed(order)))
        .sorted()
        .toList();
  }

  String findDue() {
    return ResultFormat.line("due", owed());
  }

  String store(Call.OnRows call) {
    Order order = model.rows.orders.get(call.order());
    if (order == null) {
      return ResultFormat.NOTHING;
    } else if (call instanceof Call.StoreRefusedPayment c) {
      return storeRefused(order, c);
    }
    return call instanceof Call.StoreUntypedEvent c
        ? storeUntyped(order, c)
        : markRefundsSent(order);
  }

  private String storeRefused(Order order, Call.StoreRefusedPayment c) {
    if (model.rows.providerPayments.containsKey(c.reference())) {
      return ResultFormat.NOTHING;
    }
    payment(order, c.reference(), true).received = c.amount();
    return ResultFormat.line("refused", order.id);
  }

  private String storeUntyped(Order order, Call.StoreUntypedEvent c) {
    if (order.reference == null
        || order.payments.stream().anyMatch(each -> !each.events.isEmpty())) {
      return ResultFormat.NOTHING;
    }
    ModelPayment payment = model.rows.providerPayments.get(order.reference);
    payment.events.put(new Identity(PaymentEvent.Type.REFUNDED, c.id()), c.amount());
    payment.untypedId = c.id();
    changed(order, payment, true);
    return ResultFormat.line("untyped", order.id);
  }

  private String markRefundsSent(Order order) {
    BigInteger owed = owed(order);
    if (owed.signum() == 0
        || accepted(order).size() > 1
        || order.payments.stream().anyMatch(payment -> payment.firstSentWithoutId > 0)) {
      return ResultFormat.NOTHING;
    }
    long surplus = surplus(order);
    for (ModelPayment payment : order.payments) {
      payment.sendWithoutId(payment.isRefused ? Math.max(0, held(payment)) : surplus);
    }
    return ResultFormat.line("unidentified", order.id, owed);
  }

  /** Returns the expected result of {@link Call.FindAmounts} for an order. */
  String money(Order order) {
    return ResultFormat.line(
        "money",
        due(order),
        order.is("CANCELLED") && order.paidAt != null ? order.amount() : model.totalRefunds(order),
        owed(order),
        isRefunded(order));
  }
}
