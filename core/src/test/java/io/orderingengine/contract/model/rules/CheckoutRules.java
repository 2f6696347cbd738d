package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The model's rules for metadata, and for claiming a coupon or paying with it after placement. */
public record CheckoutRules(
    ReferenceModel model,
    CartRules carts,
    UnpaidOrderRules unpaid,
    OrderRules orders,
    PaymentRules payments) {
  public static final int MAX_KEYS = 50;
  public static final int MAX_KEY_LENGTH = 40;
  public static final int MAX_VALUE_LENGTH = 500;

  String apply(Call.OnCheckout call) {
    if (call instanceof Call.Cart c) {
      return ResultFormat.withoutClaimedId(c.claim() != null, carts.order(c));
    } else if (call instanceof Call.Quote c) {
      return ResultFormat.withoutClaimedId(c.cart().claim() != null, carts.quote(c.cart()));
    } else if (call instanceof Call.ChangeMetadata c) {
      return hasValidTexts(c.changes())
          ? model.onOrder("metadata", c.user(), c.order(), null, c, order -> change(order, c))
          : ResultFormat.INVALID_ARGUMENT;
    } else if (call instanceof Call.FindMetadata c) {
      Order order = model.rows.orders.get(c.order());
      boolean isVisible = order != null && model.isVisible(order, c.user());
      return ResultFormat.line("metadata", isVisible ? order.metadata : Map.of());
    } else if (call instanceof Call.FindTax c) {
      Order order = model.rows.orders.get(c.order());
      boolean isVisible = order != null && model.isVisible(order, c.user());
      return isVisible && order.tax != null ? order.tax.format() : ResultFormat.NOTHING;
    } else if (call instanceof Call.ClaimCoupon c) {
      return ResultFormat.withoutClaimedId(
          true, model.onOrder("claim", c.user(), c.order(), null, c, order -> claim(order, c)));
    }
    var c = (Call.PayWithCoupon) call;
    List<Object> content = List.of(c.order(), c.coupon(), c.isClaim());
    return ResultFormat.withoutClaimedId(
        c.isClaim(),
        model.onOrder("pay", c.user(), c.order(), c.key(), content, order -> pay(order, c)));
  }

  /** Returns whether a cart can have this metadata. */
  static boolean isValid(Map<String, String> metadata) {
    return metadata.size() <= MAX_KEYS && hasValidTexts(metadata);
  }

  private static boolean hasValidTexts(Map<String, String> metadata) {
    return metadata.keySet().stream()
            .allMatch(key -> !key.isBlank() && key.length() <= MAX_KEY_LENGTH)
        && metadata.values().stream()
            .allMatch(value -> value == null || value.length() <= MAX_VALUE_LENGTH);
  }

  private String change(Order order, Call.ChangeMetadata c) {
    if (order.user.isErased() && c.changes().values().stream().anyMatch(Objects::nonNull)) {
      return ResultFormat.rejection("USER_ERASED", order.user.id);
    }
    if (c.user() != null
        && order.shippedAt != null
        && order.metadata.keySet().stream()
            .filter(c.changes()::containsKey)
            .anyMatch(key -> !order.metadata.get(key).equals(c.changes().get(key)))) {
      return ResultFormat.rejection("ALREADY_SHIPPED", order.id, order.firstShippedAt);
    }
    Map<String, String> next = new TreeMap<>(order.metadata);
    next.keySet().removeIf(key -> c.changes().containsKey(key) && c.changes().get(key) == null);
    for (Map.Entry<String, String> change : c.changes().entrySet()) {
      if (change.getValue() != null) {
        next.put(change.getKey(), change.getValue());
      }
      if (next.size() > MAX_KEYS) {
        return ResultFormat.rejection("TOO_MANY_METADATA_KEYS", order.id, change.getKey());
      }
    }
    if (!next.equals(order.metadata)) {
      order.metadata.clear();
      order.metadata.putAll(next);
      if (order.is("CANCELLED")) {
        order.version++; // modifiedAt stays the time of the cancellation
      } else {
        order.touch(model);
      }
      model.writeEvent("ORDER_METADATA_CHANGED", order, 0);
    }
    return ResultFormat.line("order", order.id);
  }

  private String claim(Order order, Call.ClaimCoupon c) {
    String rejection = unpaid.checkClaim(order, c.coupon());
    return rejection != null
        ? rejection
        : unpaid.apply(order, model.couponRules.heldOrDraft(c.coupon(), order.user));
  }

  private String pay(Order order, Call.PayWithCoupon c) {
    if (!order.isOpen(model)) {
      return ResultFormat.rejection("NOT_PAYABLE", order.id, order.status);
    }
    boolean isNew = c.isClaim() && model.couponRules.held(c.coupon(), order.user) == null;
    String rejection = isNew ? model.couponRules.checkAvailable(c.coupon()) : null;
    if (rejection != null) {
      return rejection;
    }
    rejection =
        c.isClaim() ? unpaid.checkClaim(order, c.coupon()) : unpaid.checkChange(order, c.coupon());
    if (rejection != null) {
      return rejection;
    }
    Issued coupon =
        c.isClaim()
            ? model.couponRules.heldOrDraft(c.coupon(), order.user)
            : model.rows.issued.get(c.coupon());
    return pay(order, coupon);
  }

  private String pay(Order order, Issued coupon) {
    long rest = payments.due(order) + order.discount - discount(order, coupon);
    if (order.user.balance < rest) {
      return ResultFormat.rejection(
          "INSUFFICIENT_BALANCE", order.user.id, rest, order.user.balance);
    }
    if (coupon != order.issued) {
      unpaid.reprice(order, coupon);
      order.touch(model);
      model.writeEvent("ORDER_MONEY_CHANGED", order, 0); // the amount due after the whole command
    }
    return rest > 0 ? orders.pay(order, Long.MAX_VALUE) : payments.paid(order, null);
  }

  /** Returns the total discount that an order would have with a coupon. */
  private long discount(Order order, Issued coupon) {
    Order draft = new Order();
    draft.items = order.items;
    draft.itemDiscounts = order.itemDiscounts;
    draft.issued = coupon;
    carts.applyDiscounts(draft, order.ownDiscount);
    return draft.discount;
  }
}
