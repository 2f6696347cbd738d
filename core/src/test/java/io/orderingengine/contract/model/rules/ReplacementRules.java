package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The model's rules for one cart that replaces an order. */
public record ReplacementRules(
    ReferenceModel model,
    OrderRules orders,
    RefundRules refunds,
    UnpaidOrderRules unpaid,
    Call.Cart cart) {
  public static final int MAX_REPLACEMENTS = 20;

  /**
   * Cancels the old order and places the cart, or changes nothing.
   *
   * @param content the cart's arguments, which an idempotency key stands for
   * @param check returns the cart's first problem, or null
   */
  public String order(Object content, Supplier<String> check, Supplier<String> place) {
    long user = cart.order().user();
    String key = cart.order().key();
    long named = cart.replacing().order();
    Order old = model.hasCreated(user, key, named) ? model.rows.orders.get(named) : old();
    if (old == null) {
      return checkOld();
    }
    String result = model.keyed("order", user, key, content, () -> orderOnce(old, check, place));
    boolean namesAnotherOrder =
        !old.is("CANCELLED") && !result.equals(ResultFormat.line("order", old.id));
    return ResultFormat.isAccepted(result) && namesAnotherOrder
        ? ResultFormat.rejection("KEY_REUSED", key)
        : result;
  }

  /** Quotes the cart with a function that takes the first problem, or null. */
  String quote(UnaryOperator<String> quote) {
    String problem = checkOld();
    return problem != null || old().is("CANCELLED")
        ? quote.apply(problem)
        : asIfCancelled(old(), () -> quote.apply(null));
  }

  /** Returns the order that the cart names, or null unless the expected owner has it. */
  private Order old() {
    Order old = model.rows.orders.get(cart.replacing().order());
    long owner = Objects.requireNonNullElse(cart.replacing().owner(), cart.order().user());
    return old != null && model.isVisible(old, owner) ? old : null;
  }

  private String checkOld() {
    String rejection = checkReplaceable();
    return rejection == null && DispatchRules.holdsOf(cart, model).size() > DispatchRules.MAX_HOLDS
        ? ResultFormat.rejection("TOO_MANY_HOLDS", cart.replacing().order())
        : rejection;
  }

  private String checkReplaceable() {
    Order old = old();
    if (old == null) {
      return ResultFormat.rejection("ORDER_NOT_FOUND", cart.replacing().order());
    } else if (old.successor != null) {
      return ResultFormat.rejection("ALREADY_REPLACED", old.id, old.successor.id);
    } else if (old.is("CANCELLED")) {
      return null;
    } else if (!isReplaceable(old)) {
      return ResultFormat.rejection("NOT_REPLACEABLE", old.id, unpaid.state(old));
    }
    return old.replacements >= MAX_REPLACEMENTS && !cart.order().paysNow()
        ? ResultFormat.rejection("TOO_MANY_REPLACEMENTS", old.id)
        : null;
  }

  private boolean isReplaceable(Order old) {
    boolean hasProviderMoney =
        old.reference != null
            || old.payments.stream()
                .anyMatch(payment -> payment.received > payment.corrected && !payment.isRefused);
    return !hasProviderMoney && !model.isShipped(old) && old.awaitsPayment();
  }

  private String orderOnce(Order old, Supplier<String> check, Supplier<String> place) {
    String rejection = checkOld();
    if (rejection == null && old.is("CANCELLED")) {
      String result = place.get();
      if (ResultFormat.isAccepted(result) && !old.holds.isEmpty()) {
        link(old);
      }
      return result;
    }
    rejection = rejection != null ? rejection : asIfCancelled(old, check);
    if (rejection != null) {
      return rejection;
    }
    boolean passesClaim = passesClaim(old);
    if (passesClaim) {
      old.issued.claimedBy = null;
    }
    orders.cancel(old);
    String result = place.get();
    link(old);
    if (passesClaim) {
      old.issued.claimedBy = old.successor;
    }
    return result;
  }

  private void link(Order old) {
    old.successor = model.rows.orders.get((long) model.rows.orders.size());
    old.successor.replacements = old.replacements + 1;
  }

  /**
   * Returns whether the cart uses a code that the old order has claimed and not paid for. Another
   * user must claim the code again.
   */
  private boolean passesClaim(Order old) {
    Issued code = old.issued;
    return code != null
        && old.user.id == cart.order().user()
        && code.claimedBy == old
        && old.is("PLACED")
        && (Objects.equals(cart.claim(), code.coupon.id)
            || Objects.equals(cart.order().issuedCoupon(), code.id));
  }

  /** Answers a query while the old order's units, limits, points and coupon are free. */
  private String asIfCancelled(Order old, Supplier<String> query) {
    String status = old.status;
    long points = refunds.unrefundedBalancePart(old);
    Runnable useCouponAgain = old.issued == null ? () -> {} : freeCoupon(old);
    lend(old, 1, points);
    old.status = "CANCELLED";
    String answer = query.get();
    old.status = status;
    lend(old, -1, points);
    useCouponAgain.run();
    return answer;
  }

  private static void lend(Order old, int sign, long points) {
    old.user.balance += sign * points;
    for (ModelState.Item item : old.items) {
      item.option().stock += sign * (item.quantity() - old.returned(item).refunded());
    }
  }

  /** Frees the old order's coupon, and returns the action that undoes this. */
  private Runnable freeCoupon(Order old) {
    Issued issued = old.issued;
    boolean isReleased = issued.claimedBy == old && old.is("PLACED") && !passesClaim(old);
    issued.isReleased = isReleased;
    issued.used = isReleased;
    issued.coupon.quantity += isReleased ? 1 : 0;
    return () -> {
      issued.isReleased = false;
      issued.used = true;
      issued.coupon.quantity -= isReleased ? 1 : 0;
    };
  }
}
