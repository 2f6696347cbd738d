package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ExchangeRules.Part;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ModelState.ReturnedCount;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The model's rules for refunds. */
public final class RefundRules {
  private final ReferenceModel model;
  private final PaymentRules payments;

  RefundRules(ReferenceModel model, PaymentRules payments) {
    this.model = model;
    this.payments = payments;
  }

  String refund(Call.Refund c) {
    return refund(new Call.GrantRefund(c.order(), c.items(), Map.of(), 0L, c.key()));
  }

  String refund(Call.GrantRefund c) {
    Map<Long, ReturnedCount> units = new LinkedHashMap<>();
    for (Call.Returned item : c.items()) {
      if (item.quantity() < 1 || item.quantity() > CartRules.MAX_UNITS || item.kept() < 0) {
        return ResultFormat.INVALID_ARGUMENT;
      }
      units.merge(item.option(), ReturnedCount.of(item), ReturnedCount::plus);
    }
    BigInteger kept =
        c.items().stream()
            .map(item -> BigInteger.valueOf(item.kept()))
            .reduce(BigInteger.ZERO, BigInteger::add)
            .min(BigInteger.valueOf(Long.MAX_VALUE));
    long fee = c.fee() == null ? -1 : c.fee();
    return units.isEmpty() && c.reductions().isEmpty() && fee == 0
        ? ResultFormat.INVALID_ARGUMENT
        : model.onOrder(
            "refund",
            null,
            c.order(),
            c.key(),
            List.of(c.order(), Map.copyOf(units), kept, c.reductions(), fee),
            order -> refund(order, units, c));
  }

  private String refund(Order order, Map<Long, ReturnedCount> units, Call.GrantRefund c) {
    if (!isRefundable(order)) {
      return ResultFormat.rejection("NOT_REFUNDABLE", order.id, order.status);
    }
    for (Map.Entry<Long, ReturnedCount> one : units.entrySet()) {
      String rejection = ExchangeRules.checkReturn(order, one.getKey(), one.getValue().refunded());
      if (rejection != null) {
        return rejection;
      }
    }
    long before = model.totalRefunds(order);
    long owed = payments.surplus(order);
    long deductible = deductible(order);
    Map<Long, ReturnedCount> known = Map.copyOf(order.returned);
    var stock = new IncomingRules(model);
    Map<Item, Long> ready = new HashMap<>();
    order.items.forEach(item -> ready.put(item, stock.ready(order, item.option())));
    boolean isShipped = order.shippedAt != null;
    Runnable undo = undoRefund(order);
    List<List<Part>> parts = new ArrayList<>();
    c.items().forEach(line -> parts.add(ExchangeRules.take(model, order, line)));
    Map<Item, Long> kept = withheld(c.items(), parts, model.totalRefunds(order) - before);
    order.withheld += kept.values().stream().mapToLong(Long::longValue).sum();
    var money = new RefundPartRules(model, order);
    String tooLarge = money.grant(c);
    long deducted = Math.min(deductible, model.totalRefunds(order) - before);
    order.deducted += deducted;
    long toBalance = toBalance(order, before);
    if (tooLarge != null || overflowsBalance(order, toBalance)) {
      undo.run();
      return tooLarge != null
          ? tooLarge
          : ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "balance", toBalance);
    }
    for (Item item : order.items) {
      ReturnedCount earlier = known.getOrDefault(item.key(), ReturnedCount.NONE);
      long restocked = order.returned(item).restocked() - earlier.restocked();
      if (!isShipped) {
        long discarded = order.returned(item).refunded() - earlier.refunded() - restocked;
        stock.discard(item.option(), discarded, ready.get(item));
      }
      model.restock(order, item.option(), restocked);
    }
    if (order.tax != null) {
      List<Part> all = parts.stream().flatMap(List::stream).toList();
      order.tax.refund(model.totalRefunds(order) - before, all, kept, money.reductions, money.fee);
    }
    if (units.isEmpty()) {
      countAsWaived(order, deducted);
    }
    boolean wasUnpaid = order.is("PLACED");
    String refund = grant(order, before, owed, deducted, false);
    order.isPaidByReturn |= wasUnpaid && order.is("PAID") && !units.isEmpty();
    return refund;
  }

  /** Returns an action that restores the order's current refunds. */
  private static Runnable undoRefund(Order order) {
    Map<Long, ReturnedCount> returned = Map.copyOf(order.returned);
    Map<Long, Long> reductions = Map.copyOf(order.reductions);
    long fee = order.refundedFee;
    long withheld = order.withheld;
    long deducted = order.deducted;
    return () -> {
      order.returned.clear();
      order.returned.putAll(returned);
      order.reductions.clear();
      order.reductions.putAll(reductions);
      order.refundedFee = fee;
      order.withheld = withheld;
      order.deducted = deducted;
    };
  }

  String refundable(Call.FindRefundable c) {
    Order order = model.rows.orders.get(c.order());
    if (order == null) {
      return ResultFormat.NOTHING;
    }
    return isRefundable(order)
        ? new RefundPartRules(model, order).formatRefundable()
        : ResultFormat.line("refundable", List.of(), 0);
  }

  /** Returns what the shop keeps of each item, and at most {@code most} of all items together. */
  private Map<Item, Long> withheld(List<Call.Returned> lines, List<List<Part>> parts, long most) {
    Map<Item, Long> kept = new LinkedHashMap<>();
    long left = most;
    for (int i = 0; i < lines.size(); i++) {
      long wanted = lines.get(i).kept();
      for (Part part : parts.get(i)) {
        long amount = Math.min(left, model.withheld(wanted, part.value() - part.reduction()));
        kept.merge(part.item(), amount, Long::sum);
        wanted -= amount;
        left -= amount;
      }
    }
    return kept;
  }

  private boolean isRefundable(Order order) {
    return order.is("PAID") || (order.is("PLACED") && model.isAccepted(order));
  }

  /** Returns the most that a refund can deduct from an unpaid order's amount due. */
  private long deductible(Order order) {
    return order.is("PLACED") ? Math.min(payments.due(order), payments.entitled(order)) : 0;
  }

  String refund(Call.RefundMoney c) {
    return c.amount() < 1
        ? ResultFormat.INVALID_ARGUMENT
        : model.onOrder(
            "refund money",
            null,
            c.order(),
            c.key(),
            List.of(c.order(), c.amount()),
            order -> refund(order, c.amount()));
  }

  String waive(Call.Waive c) {
    return c.amount() != null && c.amount() < 1
        ? ResultFormat.INVALID_ARGUMENT
        : model.onOrder("waive", null, c.order(), c.key(), c, order -> waive(order, c.amount()));
  }

  private String waive(Order order, Long part) {
    long unpaid = deductible(order);
    long amount = part == null ? unpaid : part;
    return unpaid == 0 || amount > unpaid
        ? ResultFormat.rejection("NOT_WAIVABLE", order.id, unpaid)
        : grantAmount(order, amount, true);
  }

  private String refund(Order order, long amount) {
    if (!isRefundable(order)) {
      return ResultFormat.rejection("NOT_REFUNDABLE", order.id, order.status);
    }
    long left = order.amount() - model.totalRefunds(order);
    if (amount > left) {
      return ResultFormat.rejection("TOO_MUCH_REFUNDED", order.id, amount, left);
    }
    return grantAmount(order, amount, false);
  }

  private String grantAmount(Order order, long amount, boolean isWaiver) {
    long before = model.totalRefunds(order);
    long owed = payments.surplus(order);
    long deductible = deductible(order);
    long goodwill = order.goodwill;
    long ofKept = Math.min(order.withheld, amount);
    order.withheld -= ofKept;
    order.goodwill += amount - ofKept;
    long deducted = Math.min(deductible, model.totalRefunds(order) - before);
    order.deducted += deducted;
    long toBalance = toBalance(order, before);
    if (overflowsBalance(order, toBalance)) {
      order.deducted -= deducted;
      order.withheld += ofKept;
      order.goodwill = goodwill;
      return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "balance", toBalance);
    }
    countAsWaived(order, deducted);
    if (order.tax != null) {
      order.tax.refund(amount, List.of(), Map.of(), Map.of(), 0);
    }
    return grant(order, before, owed, deducted, isWaiver);
  }

  private void countAsWaived(Order order, long deducted) {
    if (deducted > 0) {
      order.waivers.merge(LocalDate.ofInstant(model.now, ZoneOffset.UTC), deducted, Long::sum);
    }
  }

  /**
   * Returns how much of the latest refund is credited to the balance.
   *
   * @param before the order's total refunded amount before the latest refund
   */
  private long toBalance(Order order, long before) {
    return balanceShare(order, model.totalRefunds(order))
        - balanceShare(order, before)
        + payments.releasable(order);
  }

  /** Returns how much of an order's total refunds is credited to the balance. */
  private long balanceShare(Order order, long returned) {
    return returned - model.providerShare(order, returned);
  }

  /** Returns the amount that was paid from the balance and has not been refunded yet. */
  long unrefundedBalancePart(Order order) {
    return balanceShare(order, order.amount())
        - balanceShare(order, model.totalRefunds(order))
        + payments.releasableOnCancel(order);
  }

  static boolean overflowsBalance(Order order, long toBalance) {
    return order.user.balance > Long.MAX_VALUE - toBalance;
  }

  /**
   * Applies a new refund to the model, and returns the formatted result.
   *
   * @param before the order's total refunded amount before this refund
   * @param owed the order's pending refund amount before this refund
   */
  private String grant(Order order, long before, long owed, long deducted, boolean isWaiver) {
    long amount = model.totalRefunds(order) - before;
    long toBalance = toBalance(order, before);
    long released = payments.releasable(order);
    order.settled -= released;
    long alreadyReturned = amount - toBalance - deducted - (payments.surplus(order) - owed);
    order.hasRefunds = true;
    creditBalance(order, toBalance);
    long credit = payments.credit(order, owed);

    order.change(model, order.is("PAID") ? model.refundStatus(order) : order.payment);
    model.writeEvent("ORDER_REFUNDED", order, amount);
    if (ExchangeRules.isCompleted(order)) {
      order.shippedAt = model.now;
      order.version++;
      model.write("ORDER_SHIPPED", order);
    }
    if (order.is("PLACED") && model.isUndone(order)) {
      if (order.issued != null) {
        model.releaseCoupon(order.issued);
      }
      order.status = "CANCELLED";
      order.change(model, "CANCELLED");
      model.write("ORDER_CANCELLED", order);
    } else if (payments.isCovered(order)) {
      order.isWaived =
          order.deducted == order.amount()
              && order.otherRefunds() > 0
              && (isWaiver || order.shippedAt == null);
      payments.paid(order, null);
    }
    String reference = deducted > 0 && deducted == amount ? null : order.reference;
    long points = order.reference == null ? 0 : toBalance - released;
    model.write("refund", order.id, amount, points, released, deducted, model.now);

    return ResultFormat.line(
        "refund", order.id, amount, reference, toBalance + credit, deducted, alreadyReturned);
  }

  /**
   * Credits a refund to the balance. If the order was paid entirely from the balance, even a refund
   * of zero writes a history entry.
   */
  void creditBalance(Order order, long toBalance) {
    if (toBalance > 0 || (order.is("PAID") && order.reference == null)) {
      model.refund(order, toBalance);
    }
  }
}
