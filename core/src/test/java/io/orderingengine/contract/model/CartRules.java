package io.orderingengine.contract.model;

import io.orderingengine.contract.model.Call.Line;
import io.orderingengine.contract.model.ModelState.Issued;
import io.orderingengine.contract.model.ModelState.Item;
import io.orderingengine.contract.model.ModelState.Option;
import io.orderingengine.contract.model.ModelState.Order;
import io.orderingengine.contract.model.ModelState.User;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The model's rules for placing and pricing an order. */
final class CartRules {
  private static final BigInteger MAX_AMOUNT = BigInteger.valueOf(Long.MAX_VALUE);

  static final long MAX_UNITS = 1_000_000_000;

  private final ReferenceModel model;

  CartRules(ReferenceModel model) {
    this.model = model;
  }

  /** The merged cart lines for one product option. */
  private record MergedLine(long units, long charge, long discount) {
    MergedLine plus(MergedLine other) {
      return new MergedLine(units + other.units, charge + other.charge, discount + other.discount);
    }

    /**
     * Returns whether the units, charge or discount are out of range. This also detects an overflow
     * from merging lines, because the sum is then negative.
     */
    boolean isInvalid() {
      return units < 1 || units > MAX_UNITS || charge < 0 || discount < 0;
    }
  }

  /** Places an order, which claims a coupon unless {@code claim} is null. */
  String order(Call.Order c, Long claim) {
    Map<Long, MergedLine> cart = new LinkedHashMap<>();
    for (Line line : c.lines()) {
      var wanted = new MergedLine(line.quantity(), line.charge(), line.discount());
      if (wanted.isInvalid() || cart.merge(line.option(), wanted, MergedLine::plus).isInvalid()) {
        return ResultFormat.INVALID_ARGUMENT;
      }
    }
    if (cart.isEmpty() || c.discount() < 0 || c.fee() < 0 || c.fromBalance() < 0) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    List<Object> content =
        Arrays.asList(
            c.paysNow(),
            Map.copyOf(cart),
            claim,
            c.issuedCoupon(),
            c.discount(),
            c.expectedTotal(),
            c.expectedPayment(),
            c.externalId(),
            c.payWithinSeconds(),
            c.fee(),
            c.paysNow() ? 0 : c.fromBalance());
    return model.keyed("order", c.user(), c.key(), content, () -> orderOnce(c, cart, claim));
  }

  private String orderOnce(Call.Order c, Map<Long, MergedLine> cart, Long claim) {
    User user = model.rows.users.get(c.user());
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", c.user());
    }
    String rejection = model.rejectIfTaken("order", c.externalId());
    rejection = rejection != null ? rejection : checkLines(cart);
    rejection = rejection != null ? rejection : checkLimits(cart, user);
    rejection = rejection != null ? rejection : checkSum(cart, c.fee());
    rejection =
        rejection != null ? rejection : checkTotal(c.expectedTotal(), total(cart) + c.fee());
    Issued held = claim == null ? null : model.couponRules.held(claim, user);
    Long issued = held == null ? c.issuedCoupon() : (Long) held.id;
    boolean isClaim = claim != null && held == null;
    if (rejection == null) {
      rejection =
          isClaim
              ? model.couponRules.checkAvailable(claim)
              : checkCoupon(issued, user, goods(cart), c.discount());
    }
    if (rejection != null) {
      return rejection;
    }
    Order order =
        draft(
            c,
            cart,
            user,
            isClaim ? model.couponRules.draft(claim, user) : model.rows.issued.get(issued));
    if (c.expectedPayment() != null && c.expectedPayment() != order.amount()) {
      return ResultFormat.rejection("PAYMENT_AMOUNT_CHANGED", c.expectedPayment(), order.amount());
    }
    if (c.paysNow() && c.fromBalance() > 0 && c.fromBalance() < order.amount()) {
      return ResultFormat.rejection("REMAINDER_UNPAID", order.amount(), c.fromBalance());
    }
    long now = c.paysNow() ? order.amount() : Math.min(order.amount(), c.fromBalance());
    if (user.balance < now) {
      return ResultFormat.rejection("INSUFFICIENT_BALANCE", user.id, now, user.balance);
    }
    if (isClaim) {
      order.issued.claimedBy = order;
      model.couponRules.store(order.issued);
    }
    return accept(order, c, now);
  }

  private String checkLines(Map<Long, MergedLine> cart) {
    for (Map.Entry<Long, MergedLine> line : cart.entrySet()) {
      String rejection = checkLine(model, line.getKey(), line.getValue().units());
      if (rejection != null) {
        return rejection;
      }
    }
    return null;
  }

  static String checkLine(ReferenceModel model, long number, long units) {
    Option option = model.rows.options.get(number);
    if (option == null) {
      return ResultFormat.rejection("PRODUCT_OPTION_NOT_FOUND", number);
    }
    if (!option.onSale) {
      return ResultFormat.rejection("NOT_FOR_SALE", option.id);
    }
    return model.hasStock(option, units)
        ? null
        : ResultFormat.rejection("OUT_OF_STOCK", option.id, units, option.stock);
  }

  /**
   * Checks the purchase limits. If several options count towards a shared limit, the rejection
   * identifies the option with the lowest limit.
   */
  private String checkLimits(Map<Long, MergedLine> cart, User user) {
    for (Long number : cart.keySet()) {
      Option first = model.rows.options.get(number);
      List<Option> together =
          cart.keySet().stream()
              .map(model.rows.options::get)
              .filter(option -> first.counter != null && option.counter == first.counter)
              .sorted(Comparator.comparing(option -> option.perCustomer))
              .toList();
      long units = together.stream().mapToLong(option -> cart.get(option.id).units()).sum();
      if (units > 0 && units > model.remainingAllowance(user, together.get(0))) {
        Option least = together.get(0);
        return ResultFormat.rejection(
            "CUSTOMER_LIMIT_REACHED", least.id, units, model.remainingAllowance(user, least));
      }
    }
    return null;
  }

  private String checkSum(Map<Long, MergedLine> cart, long fee) {
    BigInteger total = BigInteger.valueOf(fee);
    for (Map.Entry<Long, MergedLine> line : cart.entrySet()) {
      long price = model.rows.options.get(line.getKey()).price;
      MergedLine wanted = line.getValue();
      total = total.add(times(price, wanted.units())).add(BigInteger.valueOf(wanted.charge()));
      if (total.compareTo(MAX_AMOUNT) > 0) {
        return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "total of the order", price);
      }
    }
    return null;
  }

  private static BigInteger times(long one, long other) {
    return BigInteger.valueOf(one).multiply(BigInteger.valueOf(other));
  }

  private long price(Map.Entry<Long, MergedLine> line) {
    return model.rows.options.get(line.getKey()).price * line.getValue().units();
  }

  /** Returns the application's discount on a cart line, capped at the price of the line's units. */
  private long ownDiscount(Map.Entry<Long, MergedLine> line) {
    return Math.min(line.getValue().discount(), price(line));
  }

  private long total(Map<Long, MergedLine> cart) {
    return cart.entrySet().stream().mapToLong(line -> price(line) + line.getValue().charge()).sum();
  }

  /** Returns the price of all units after item discounts, which is the base for order discounts. */
  private long goods(Map<Long, MergedLine> cart) {
    return cart.entrySet().stream().mapToLong(line -> price(line) - ownDiscount(line)).sum();
  }

  private static String checkTotal(Long expected, long total) {
    return expected == null || expected == total
        ? null
        : ResultFormat.rejection("TOTAL_CHANGED", expected, total);
  }

  String checkCoupon(Long id, User user, long goods, long discount) {
    if (id == null) {
      return null;
    }
    Issued issued = model.rows.issued.get(id);
    if (issued == null || !model.isOwner(issued, user)) {
      return ResultFormat.rejection("ISSUED_COUPON_NOT_FOUND", id);
    }
    if (issued.used) {
      return ResultFormat.rejection("COUPON_ALREADY_USED", id);
    }
    if (model.isOver(issued.expires)) {
      return ResultFormat.rejection("COUPON_EXPIRED", id, issued.expires);
    }
    long rest = goods - Math.min(discount, goods);
    Call.Terms terms = issued.coupon.made.terms();
    return model.reachesMinimum(rest, terms)
        ? null
        : ResultFormat.rejection("BELOW_MINIMUM_ORDER", id, terms.minimum(), rest);
  }

  private Order draft(Call.Order c, Map<Long, MergedLine> cart, User user, Issued issued) {
    Order order = new Order();
    order.user = user;
    order.issued = issued;
    order.externalId = c.externalId();
    order.fee = c.fee();
    order.total = total(cart) + c.fee();
    order.ownDiscount = c.discount();
    order.itemDiscounts = cart.entrySet().stream().map(this::ownDiscount).toList();
    order.items = cart.entrySet().stream().map(this::item).toList();
    applyDiscounts(order, c.discount());
    return order;
  }

  /** Returns the price of each item's units, minus the application's discount on that item. */
  static long[] goods(Order order) {
    long[] goods = new long[order.items.size()];
    Arrays.setAll(goods, i -> price(order.items.get(i)) - order.itemDiscounts.get(i));
    return goods;
  }

  private static long price(Item item) {
    return item.unitPrice() * item.quantity();
  }

  /**
   * Calculates an order's total discount, including its coupon, and each item's share of that
   * discount.
   */
  void applyDiscounts(Order order, long ownDiscount) {
    long[] byItem = goods(order);
    long goods = Arrays.stream(byItem).sum();
    long shared = Math.min(ownDiscount, goods);
    if (order.issued != null) {
      Call.Terms terms = order.issued.coupon.made.terms();
      long rest = model.percentageBase(goods - shared, order);
      shared += model.discount(discount(terms, rest), goods - shared);
    }
    long[] shares = shares(byItem, shared, goods);
    order.items =
        IntStream.range(0, shares.length)
            .mapToObj(i -> order.items.get(i).withShare(shares[i] + order.itemDiscounts.get(i)))
            .toList();
    order.discount = shared + order.itemDiscounts.stream().mapToLong(Long::longValue).sum();
  }

  private static long discount(Call.Terms terms, long goods) {
    if (!terms.isPercent()) {
      return terms.discount();
    }
    long part = times(goods, terms.discount()).divide(BigInteger.valueOf(100)).longValueExact();
    return terms.atMost() == null ? part : Math.min(part, terms.atMost());
  }

  /** Splits a discount among the items by the largest remainder method. */
  private static long[] shares(long[] byItem, long discount, long goods) {
    long[] shares = new long[byItem.length];
    List<BigInteger> remainders = new ArrayList<>();
    List<Integer> ranked = new ArrayList<>();
    long left = discount;
    for (int i = 0; i < shares.length; i++) {
      BigInteger part = times(discount, byItem[i]);
      BigInteger[] share = part.divideAndRemainder(BigInteger.valueOf(Math.max(1, goods)));
      shares[i] = share[0].longValueExact();
      remainders.add(share[1]);
      ranked.add(i);
      left -= shares[i];
    }
    ranked.sort(Comparator.comparing((Integer i) -> remainders.get(i)).reversed());
    ranked.subList(0, (int) left).forEach(i -> shares[i]++);
    return shares;
  }

  private Item item(Map.Entry<Long, MergedLine> line) {
    Option option = model.rows.options.get(line.getKey());
    MergedLine wanted = line.getValue();
    return new Item(
        option,
        option.counter,
        option.itemName(),
        option.price,
        wanted.units(),
        0,
        wanted.charge(),
        option.id,
        0,
        model.now);
  }

  /**
   * Stores an accepted order and applies its effects.
   *
   * @param now the amount that is paid from the balance immediately
   */
  private String accept(Order order, Call.Order c, long now) {
    order.id = model.rows.orders.size() + 1L;
    order.created = model.now;
    order.modified = model.now;
    boolean paid = now == order.amount();
    order.status = paid ? "PAID" : "PLACED";
    order.payment = paid ? "PAID" : "PENDING";
    order.paidAt = paid ? model.now : null;
    order.prepaid = paid || now == 0 ? null : (Long) now;
    Long seconds = c.payWithinSeconds();
    Duration unpaidFor = seconds == null ? model.unpaidFor : Duration.ofSeconds(seconds);
    order.expires = paid ? null : model.now.plus(unpaidFor);
    order.items.forEach(item -> model.move(item.option(), -item.quantity()));
    order.items.stream()
        .filter(item -> item.counter() != null)
        .collect(
            Collectors.toMap(
                item -> new ModelState.LimitKey(order.user, item.counter()),
                item -> item.option().perCustomer,
                Math::min))
        .forEach(model.rows.limits::put);
    if (order.issued != null) {
      order.issued.used = true;
      order.issued.usedAt = model.now;
    }
    if (c.paysNow() || c.fromBalance() > 0) {
      model.payFromBalance(order, now);
    }
    model.rows.orders.put(order.id, order);
    model.claimExternalId("order", order.externalId, order.id);
    model.write(paid ? "ORDER_PAID" : "ORDER_PLACED", order);
    return ResultFormat.line("order", order.id);
  }
}
