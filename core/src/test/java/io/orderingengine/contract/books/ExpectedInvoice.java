package io.orderingengine.contract.books;

import io.orderingengine.contract.books.ShopFacade.Cart;
import io.orderingengine.contract.books.ShopFacade.Line;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/** The expected prices, discounts and refunds of one order. */
public final class ExpectedInvoice {
  public final Cart cart;
  public final List<Item> items;
  public Voucher coupon;
  private long goodwill;
  private long withheld;

  /** One order item, with its discount and its counts of refunded and unshipped units. */
  public static final class Item {
    public final Line line;
    public long discount;
    long refunded;
    public long toShip;

    Item(Line line) {
      this.line = line;
      toShip = line.units();
    }

    long goods() {
      return Math.max(0, line.price() * line.units() - line.discount());
    }

    long left() {
      return line.units() - refunded;
    }

    long worth(long units) {
      return line.price() * units
          - discount * units / line.units()
          + line.charge() * units / line.units();
    }
  }

  public ExpectedInvoice(Cart cart) {
    this.cart = cart;
    items = cart.lines().stream().map(Item::new).toList();
    apply(cart.coupon());
  }

  /**
   * Sets the coupon, and splits the order's discounts among the items by the largest remainder
   * method.
   */
  public void apply(Voucher newCoupon) {
    coupon = newCoupon;
    long goods = sum(Item::goods);
    long rest = Math.max(0, goods - cart.discount());
    if (coupon != null) {
      rest -=
          coupon.percent() > 0 ? rest * coupon.percent() / 100 : Math.min(rest, coupon.amount());
    }
    long shared = goods - rest;
    long divisor = Math.max(1, goods);
    for (Item item : items) {
      long own = item.line.price() * item.line.units() - item.goods();
      item.discount = own + shared * item.goods() / divisor;
    }
    items.stream()
        .sorted(Comparator.comparingLong(item -> -(shared * item.goods() % divisor)))
        .limit(shared - sum(item -> shared * item.goods() / divisor))
        .forEach(item -> item.discount++);
  }

  public long sum(ToLongFunction<Item> value) {
    return items.stream().mapToLong(value).sum();
  }

  Item item(long option) {
    return items.stream().filter(item -> item.line.option() == option).findAny().orElseThrow();
  }

  public long amount() {
    return sum(item -> item.worth(item.line.units())) + cart.fee();
  }

  long refunded() {
    return Math.min(amount(), sum(item -> item.worth(item.refunded)) + goodwill) - withheld;
  }

  void refund(long amount) {
    long ofWithheld = Math.min(withheld, amount);
    withheld -= ofWithheld;
    goodwill += amount - ofWithheld;
  }

  void refund(Item item, long units, long keep) {
    long before = refunded();
    item.refunded += units;
    withheld += Math.min(keep, refunded() - before);
  }
}
