package io.orderingengine.benchmarks.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates carts deterministically, so that every implementation gets the same input. */
public record CartGenerator(Workload workload, SeedData rows, boolean hasAddress) {
  private static final int LINES = 3;
  private static final int MAX_UNITS = 2;

  /**
   * Returns the cart with this zero-based number. A cart has one SKU from each third of the
   * catalog. The contended SKU has the highest id, so an implementation that locks SKUs in id order
   * locks that SKU last.
   */
  public Cart get(int number) {
    var random = new SplittableRandom(number);
    int third = rows.skus() / LINES;
    long total = 0;
    var lines = new Cart.Line[LINES];
    for (int i = 0; i < LINES; i++) {
      boolean isHot = workload == Workload.HOT && i == LINES - 1;
      int sku = isHot ? rows.skus() - 1 : i * third + random.nextInt(third);
      int quantity = 1 + random.nextInt(MAX_UNITS);
      lines[i] = new Cart.Line(SeedData.id(sku), quantity);
      total += SeedData.price(sku) * quantity;
    }
    long coupon = SeedData.id(number);
    long user = rows.owner(number);
    Address address = hasAddress ? Address.of(user) : null;
    return new Cart(user, List.of(lines), coupon, total, "cart-" + number, address);
  }

  /** Returns the cart with this number, except that its last line orders the sold-out SKU. */
  public Cart soldOut(int number) {
    Cart cart = get(number);
    List<Cart.Line> lines = new ArrayList<>(cart.lines());
    lines.set(LINES - 1, new Cart.Line(SeedData.id(rows.skus()), 1));
    return new Cart(
        cart.user(), lines, cart.coupon(), cart.total(), "sold-out-" + number, cart.address());
  }
}
