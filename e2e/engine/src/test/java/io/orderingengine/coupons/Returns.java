package io.orderingengine.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Refunds, exchanges and cancels a paid order at random, until everything has come back. */
final class Returns {
  private final Shop shop;
  private final Orders orders;
  private final Order order;
  private final Campaign coupon;
  private final List<Units> left = new ArrayList<>();
  private final List<ProductOptionId> otherOptions = new ArrayList<>();

  /** The amount and the number of units that were refunded for each original item. */
  private final Map<OrderItem, Long> refundedAmounts = new HashMap<>();

  private final Map<OrderItem, Long> refundedUnits = new HashMap<>();
  private long held;

  /** Units of an option, which were bought as {@code item} or have replaced its units. */
  private record Units(OrderItem item, ProductOptionId option, long quantity) {}

  Returns(Shop shop, Order order, Campaign coupon) {
    this.shop = shop;
    this.order = order;
    this.coupon = coupon;
    orders = shop.engine.orders();
    held = order.paymentAmount().amount();
    shop.products.forEach(each -> each.options().forEach(option -> otherOptions.add(option.id())));
    for (OrderItem item : order.items()) {
      left.add(new Units(item, item.optionId(), item.quantity()));
      otherOptions.remove(item.optionId());
    }
  }

  void run() {
    boolean isShipped = shop.oneIn(2);
    if (isShipped) {
      shop.call("ship", order.id(), orders.ship(order.id()), null);
    }
    while (!left.isEmpty() && (isShipped || !shop.oneIn(8))) {
      Units units = takeSome();
      boolean isRefunded = held == 0 && !refundedAmounts.isEmpty();
      if (shop.oneIn(4) && !otherOptions.isEmpty() && !isRefunded) {
        exchange(units);
      } else {
        refund(units);
      }
      shop.compare(held);
    }
    if (left.isEmpty()) {
      assertThat(held).as("what is not refunded").isEqualTo(order.feeAmount().amount());
    }
    finish(isShipped);
    shop.compare(0);
  }

  private Units takeSome() {
    Units all = left.remove(shop.below(left.size()));
    long taken = 1L + shop.below((int) all.quantity);
    if (taken < all.quantity) {
      left.add(new Units(all.item, all.option, all.quantity - taken));
    }
    return new Units(all.item, all.option, taken);
  }

  private void exchange(Units units) {
    ProductOptionId other = otherOptions.remove(shop.below(otherOptions.size()));
    ReturnedItem returned = ReturnedItem.toStock(units.option, units.quantity);
    Outcome<Order> outcome = orders.exchange(order.id(), returned, other, shop.newKey());
    shop.call("exchange", returned + " for " + other, outcome, null);
    left.add(new Units(units.item, other, units.quantity));
  }

  /** Lets the engine round each refund, if an item's refunds add up to what the item cost. */
  private void refund(Units units) {
    ReturnedItem returned = ReturnedItem.toStock(units.option, units.quantity);
    Outcome<Refund> outcome = orders.refundItems(order.id(), List.of(returned));
    shop.call("refundItems", returned, outcome, null);
    long amount = outcome.orElseThrow().amount().amount();
    held -= amount;
    OrderItem item = units.item;
    long goods = item.unitPrice().amount() * item.quantity();
    long cost = goods - item.discountShare().amount() + item.charge().amount();
    long count = refundedUnits.merge(item, units.quantity, Long::sum);
    long fair = Cart.part(cost, count, item.quantity());
    long rounding = count == item.quantity() ? 0 : item.quantity();
    long total = refundedAmounts.merge(item, amount, Long::sum);
    assertThat(total).as("the refunds of %s", item).isBetween(fair - rounding, fair + rounding);
  }

  private void finish(boolean isShipped) {
    if (isShipped) {
      shop.kept += held;
      if (shop.oneIn(5)) {
        return;
      }
      shop.call("returnCoupon", order.id(), orders.returnCoupon(order.id()), null);
    } else {
      shop.call("cancel", order.id(), orders.cancel(order.id()), null);
    }
    if (coupon != null) {
      coupon.release();
    }
  }
}
