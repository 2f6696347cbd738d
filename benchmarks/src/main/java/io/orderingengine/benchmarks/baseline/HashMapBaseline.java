package io.orderingengine.benchmarks.baseline;

import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A baseline of plain maps under one lock, which shows the minimum cost of an in-memory checkout.
 * Its orders are numbered from 0, and are not written to a store.
 */
public final class HashMapBaseline implements ShopOperations {
  private static final int KEPT_ORDERS = 1_000_000;

  final Map<Long, Long> stocks = new HashMap<>();
  private final Map<Long, Long> balances = new HashMap<>();
  private final Map<Long, Long> prices = new HashMap<>();
  private final BitSet usedCoupons = new BitSet();
  private final SeedData rows;

  /**
   * The most recent orders by idempotency key. Older orders are evicted, so that a long run fits in
   * memory.
   */
  private final Map<String, Order> orders = new LinkedHashMap<>();

  /** The total units sold. {@link #close} checks this total and {@code money} against the maps. */
  private long units;

  private long money;
  private long nextId;

  private record Order(long id, Cart cart, long paid, long time) {}

  public HashMapBaseline(SeedData rows) {
    this.rows = rows;
    for (int sku = 0; sku < rows.skus(); sku++) {
      stocks.put(SeedData.id(sku), SeedData.STOCK);
      prices.put(SeedData.id(sku), SeedData.price(sku));
    }
    for (int user = 0; user < rows.users(); user++) {
      balances.put(SeedData.id(user), SeedData.BALANCE);
    }
  }

  @Override
  public synchronized long checkout(Cart cart) {
    Order existing = orders.get(cart.key());
    if (existing != null) {
      BusinessRuleException.unless(existing.cart.equals(cart), "the key is another cart's");
      return existing.id;
    }
    long total = 0;
    for (Cart.Line line : cart.lines()) {
      BusinessRuleException.unless(
          stocks.getOrDefault(line.sku(), 0L) >= line.quantity(), "out of stock");
      total += prices.getOrDefault(line.sku(), 0L) * line.quantity();
    }
    BusinessRuleException.unless(total == cart.total(), "the total has changed");
    int coupon = (int) cart.coupon() - 1;
    BusinessRuleException.unless(
        rows.owner(coupon) == cart.user() && !usedCoupons.get(coupon), "no such coupon");
    long paid = total - Math.min(total, SeedData.DISCOUNT);
    BusinessRuleException.unless(
        balances.getOrDefault(cart.user(), 0L) >= paid, "the balance is too low");
    for (Cart.Line line : cart.lines()) {
      stocks.merge(line.sku(), -line.quantity(), Long::sum);
      units += line.quantity();
    }
    balances.merge(cart.user(), -paid, Long::sum);
    money += paid;
    usedCoupons.set(coupon);
    if (orders.size() == KEPT_ORDERS) {
      orders.remove(orders.keySet().iterator().next());
    }
    orders.put(cart.key(), new Order(nextId, cart, paid, System.currentTimeMillis()));
    return nextId++;
  }

  @Override
  public synchronized void close() {
    if (sum(stocks) + units != rows.skus() * SeedData.STOCK
        || sum(balances) + money != rows.users() * SeedData.BALANCE) {
      throw new IllegalStateException("the stocks or balances do not match the orders");
    }
  }

  private static long sum(Map<Long, Long> numbers) {
    return numbers.values().stream().mapToLong(number -> number).sum();
  }
}
