package io.orderingengine.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Quote;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** A random cart without a coupon, which checks the amounts that the engine calculates for it. */
record Cart(List<Line> lines, long discount, long fee) {
  record Line(
      ProductId product,
      ProductOptionId option,
      long quantity,
      long unitPrice,
      boolean hasOwnPrice,
      long discount,
      long charge) {
    long goods() {
      return unitPrice * quantity;
    }

    long afterOwnDiscount() {
      return Math.max(0, goods() - discount);
    }

    Checkout addTo(Checkout cart) {
      Checkout added =
          hasOwnPrice
              ? cart.itemAtPrice(option, quantity, Money.of(unitPrice))
              : cart.item(option, quantity);
      return added.addDiscount(option, Money.of(discount)).addCharge(option, Money.of(charge));
    }
  }

  static Cart random(Shop shop) {
    List<Line> lines = new ArrayList<>();
    for (int i = shop.below(6); i >= 0; i--) {
      Product product = shop.any(shop.products);
      ProductOption option = shop.any(product.options());
      boolean isOwn = shop.oneIn(3);
      long price = isOwn ? shop.amount() : option.price().amount();
      long quantity = 1L + shop.below(4);
      if (lines.stream().noneMatch(line -> line.option.equals(option.id()))) {
        lines.add(
            new Line(product.id(), option.id(), quantity, price, isOwn, extra(shop), extra(shop)));
      }
    }
    return new Cart(lines, extra(shop), extra(shop));
  }

  private static long extra(Shop shop) {
    return shop.oneIn(3) ? shop.amount() : 0;
  }

  /** Returns {@code amount * numerator / denominator}, rounded down. */
  static long part(long amount, long numerator, long denominator) {
    BigInteger product = BigInteger.valueOf(amount).multiply(BigInteger.valueOf(numerator));
    return denominator == 0 ? 0 : product.divide(BigInteger.valueOf(denominator)).longValueExact();
  }

  Checkout toCheckout(UserId user) {
    Checkout cart = Checkout.by(user).addDiscount(Money.of(discount)).addFee(Money.of(fee));
    for (Line line : lines) {
      cart = line.addTo(cart);
    }
    return cart;
  }

  long beforeCoupon() {
    return Math.max(0, sum(Line::afterOwnDiscount) - discount);
  }

  /** Returns a line's cost after its part of the order's discount, rounded down. */
  private long beforeCoupon(Line line) {
    return part(beforeCoupon(), line.afterOwnDiscount(), sum(Line::afterOwnDiscount));
  }

  /**
   * Checks a quote with the given coupon, which may be null. The engine may round each line's part
   * of a discount in either direction.
   */
  void check(Quote quote, Campaign coupon) {
    long granted = quote.couponDiscount().amount();
    long rounding = discount == 0 ? 0 : lines.size();
    long eligible = sum(line -> includes(coupon, line) ? beforeCoupon(line) : 0);
    if (coupon == null) {
      assertThat(granted).as("the discount without a coupon").isZero();
    } else if (lines.stream().allMatch(coupon::includes)) {
      assertThat(granted).as("the coupon's discount").isEqualTo(coupon.discountOn(beforeCoupon()));
    } else {
      assertThat(granted)
          .as("the coupon's discount")
          .isBetween(coupon.discountOn(eligible), coupon.discountOn(eligible + rounding));
    }
    long price = beforeCoupon() - granted + sum(Line::charge) + fee;
    assertThat(quote.paymentAmount().amount()).as("the price").isEqualTo(price);
    assertThat(quote.lines().stream().mapToLong(line -> line.paymentAmount().amount()).sum())
        .as("the sum of the lines")
        .isEqualTo(price - fee);
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      boolean isEligible = includes(coupon, line);
      long cost = beforeCoupon(line);
      long fair = isEligible ? cost - part(granted, cost, eligible) : cost;
      long slack = rounding + (isEligible ? lines.size() : 0);
      assertThat(quote.lines().get(i).paymentAmount().amount() - line.charge)
          .as("the cost of line %s", i)
          .isBetween(fair - slack, fair + slack)
          .isBetween(0L, line.afterOwnDiscount());
    }
  }

  private static boolean includes(Campaign coupon, Line line) {
    return coupon != null && coupon.includes(line);
  }

  private long sum(ToLongFunction<Line> amount) {
    return lines.stream().mapToLong(amount).sum();
  }
}
