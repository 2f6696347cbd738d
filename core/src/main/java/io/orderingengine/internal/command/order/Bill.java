package io.orderingengine.internal.command.order;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The amounts of an order that is being placed:
 *
 * <pre>
 * goods at their prices + charges + fee = total
 * total - discounts of items - discounts of the order = payment
 * </pre>
 *
 * <p>All discounts come off the goods. Those of the order look at what its items cost after their
 * own. Used for one decision, on one thread.
 */
final class Bill {
  private final Checkout checkout;
  private final long[] ownDiscounts;

  /** What the goods of each item cost after its own discount. */
  private final long[] net;

  private long goods;
  private long total;
  private long discount;

  /** The discount of the order, which its items share. */
  private long shared;

  Bill(Checkout checkout) {
    this.checkout = checkout;
    ownDiscounts = new long[checkout.items().size()];
    net = new long[ownDiscounts.length];
  }

  @Nullable Rejection sumUp(ProductOptionRow[] options) {
    List<CheckoutItem> items = checkout.items();
    total = checkout.fee().amount();
    int i = 0;
    try {
      for (; i < options.length; i++) {
        CheckoutItem item = items.get(i);
        long price = Math.multiplyExact(options[i].price(), item.quantity());
        ownDiscounts[i] = Math.min(price, checkout.discount(item.optionId()).amount());
        net[i] = price - ownDiscounts[i];
        goods += net[i];
        discount += ownDiscounts[i];
        total =
            Math.addExact(total, Math.addExact(price, checkout.charge(item.optionId()).amount()));
      }
    } catch (ArithmeticException beyond64Bits) {
      return new AmountOutOfRange("total of the order", Money.of(options[i].price()));
    }
    takeOff(checkout.discount());
    return null;
  }

  /** What the goods cost after all discounts so far. */
  Money goods() {
    return Money.of(goods - shared);
  }

  /** Takes an amount off the goods, which become free at most. */
  void takeOff(Money amount) {
    long possible = Math.min(goods - shared, amount.amount());
    shared += possible;
    discount += possible;
  }

  long total() {
    return total;
  }

  long discount() {
    return discount;
  }

  long payment() {
    return total - discount;
  }

  /** The part of the discounts that belongs to each item. */
  long[] discountShares() {
    long[] shares = DiscountShares.of(shared, net);
    for (int i = 0; i < shares.length; i++) {
      shares[i] += ownDiscounts[i];
    }
    return shares;
  }
}
