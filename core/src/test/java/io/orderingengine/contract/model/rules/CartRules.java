package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.Call.Line;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Issued;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Option;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.contract.model.rules.ModelState.User;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The model's rules for placing and pricing an order. */
public final class CartRules {
  private static final BigInteger MAX_AMOUNT = BigInteger.valueOf(Long.MAX_VALUE);

  static final long MAX_UNITS = 1_000_000_000;

  private final ReferenceModel model;

  CartRules(ReferenceModel model) {
    this.model = model;
  }

  /** The merged cart lines for one product option. */
  private record MergedLine(long units, long charge, long discount, Long price) {
    MergedLine plus(MergedLine other) {
      return new MergedLine(
          units + other.units, charge + other.charge, discount + other.discount, price);
    }

    /**
     * Returns whether the units, charge or discount are out of range. This also detects an overflow
     * from merging lines, because the sum is then negative.
     */
    boolean isInvalid() {
      return units < 1
          || units > MAX_UNITS
          || charge < 0
          || discount < 0
          || (price != null && price < 0);
    }
  }

  public String order(Call.Cart call) {
    Call.Order c = call.order();
    Map<Long, MergedLine> cart = merge(call);
    if (cart == null) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    List<Object> content =
        Arrays.asList(
            c.paysNow(),
            Map.copyOf(cart),
            call.claim(),
            call.metadata(),
            Set.copyOf(call.holds()),
            usedRates(call, cart),
            c.issuedCoupon(),
            c.discount(),
            c.expectedPayment(),
            c.externalId(),
            c.payWithinSeconds(),
            c.fee(),
            c.paysNow() ? 0 : c.fromBalance());
    Supplier<String> place = () -> orderOnce(call, cart);
    return call.replacing() == null
        ? model.keyed("order", c.user(), c.key(), content, place)
        : model.replacementRules(call).order(content, () -> check(call, cart), place);
  }

  /** Returns the rates that apply to something in the cart, or null if the cart has none. */
  private static List<Object> usedRates(Call.Cart call, Map<Long, MergedLine> cart) {
    Call.Rates rates = call.rates();
    return rates == null
        ? null
        : Arrays.asList(
            rates.isIncluded(),
            rates.rounding(),
            cart.keySet().stream().sorted().map(rates::of).toList(),
            call.order().fee() == 0 ? null : rates.ofFee());
  }

  /** Returns the cart's lines by product option, or null if an argument is invalid. */
  private static Map<Long, MergedLine> merge(Call.Cart call) {
    Call.Order c = call.order();
    Map<Long, MergedLine> cart = new LinkedHashMap<>();
    for (Line line : c.lines()) {
      var wanted = new MergedLine(line.quantity(), line.charge(), line.discount(), line.price());
      boolean hasTwoPrices =
          !Objects.equals(cart.getOrDefault(line.option(), wanted).price(), line.price());
      if (hasTwoPrices
          || (call.rates() != null && line.charge() > 0)
          || wanted.isInvalid()
          || cart.merge(line.option(), wanted, MergedLine::plus).isInvalid()) {
        return null;
      }
    }
    boolean isInvalid = cart.isEmpty() || c.discount() < 0 || c.fee() < 0 || c.fromBalance() < 0;
    return isInvalid || !CheckoutRules.isValid(call.metadata()) ? null : cart;
  }

  private String orderOnce(Call.Cart call, Map<Long, MergedLine> cart) {
    String rejection = check(call, cart);
    if (rejection != null) {
      return rejection;
    }
    Order order = draft(call, cart, coupon(call));
    order.metadata.putAll(call.metadata());
    order.holds.addAll(DispatchRules.holdsOf(call, model));
    if (isNewClaim(call)) {
      order.issued.claimedBy = order;
      model.couponRules.store(order.issued);
    }
    return accept(order, call.order(), fromBalance(call.order(), order));
  }

  /**
   * Returns a cart's amounts and its first problem. The amounts leave out a coupon that cannot be
   * used, and each item that does not exist or makes the total overflow.
   */
  String quote(Call.Cart call) {
    Map<Long, MergedLine> cart = merge(call);
    if (cart == null) {
      return ResultFormat.INVALID_ARGUMENT;
    }
    return call.replacing() == null
        ? quote(call, cart, null)
        : model.replacementRules(call).quote(problem -> quote(call, cart, problem));
  }

  private String quote(Call.Cart call, Map<Long, MergedLine> cart, String firstProblem) {
    Call.Order c = call.order();
    Map<Long, MergedLine> priced = new LinkedHashMap<>();
    for (Long option : cart.keySet()) {
      priced.put(option, cart.get(option));
      if (!model.rows.options.containsKey(option) || checkSum(call, priced) != null) {
        priced.remove(option);
      }
    }
    Order order = draft(call, priced, checkCoupon(call, priced) == null ? coupon(call) : null);
    return ResultFormat.line(
        "quote",
        order.items.stream().map(CartRules::quoteLine).toList(),
        order.total,
        order.discount,
        order.discount - draft(call, priced, null).discount,
        order.fee,
        order.amount(),
        fromBalance(c, order),
        order.amount() - fromBalance(c, order),
        order.tax == null ? null : order.tax.format(),
        firstProblem == null ? check(call, cart) : firstProblem);
  }

  private static String quoteLine(Item i) {
    return ResultFormat.line(
        i.name(), i.option().id, i.unitPrice(), i.quantity(), i.share(), i.charge());
  }

  /** Returns the first reason to reject a cart, or null. */
  private String check(Call.Cart call, Map<Long, MergedLine> cart) {
    Call.Order c = call.order();
    User user = model.rows.users.get(c.user());
    if (user == null) {
      return ResultFormat.rejection("USER_NOT_FOUND", c.user());
    }
    if (user.isErased() && !call.metadata().isEmpty()) {
      return ResultFormat.rejection("USER_ERASED", user.id);
    }
    String rejection = model.rejectIfTaken("order", c.externalId());
    rejection = rejection != null ? rejection : checkLines(cart);
    rejection = rejection != null ? rejection : checkLimits(cart, user);
    rejection = rejection != null ? rejection : checkSum(call, cart);

    rejection = rejection != null ? rejection : checkCoupon(call, cart);
    return rejection != null ? rejection : checkPayment(c, draft(call, cart, coupon(call)));
  }

  private static String checkPayment(Call.Order c, Order order) {
    if (c.expectedPayment() != null && c.expectedPayment() != order.amount()) {
      return ResultFormat.rejection("PAYMENT_AMOUNT_CHANGED", c.expectedPayment(), order.amount());
    }
    long now = fromBalance(c, order);
    if (c.paysNow() && c.fromBalance() > 0 && c.fromBalance() < order.amount()) {
      return ResultFormat.rejection("REMAINDER_UNPAID", order.amount(), c.fromBalance());
    }
    return order.user.balance < now
        ? ResultFormat.rejection("INSUFFICIENT_BALANCE", order.user.id, now, order.user.balance)
        : null;
  }

  /** Returns the amount that a new order takes from the balance immediately. */
  private static long fromBalance(Call.Order c, Order order) {
    return c.paysNow() ? order.amount() : Math.min(order.amount(), c.fromBalance());
  }

  private User user(Call.Cart call) {
    return model.rows.users.get(call.order().user());
  }

  private boolean isNewClaim(Call.Cart call) {
    return call.claim() != null && model.couponRules.held(call.claim(), user(call)) == null;
  }

  /** Returns the coupon of a cart whose coupon has been checked, or null if it has none. */
  private Issued coupon(Call.Cart call) {
    return call.claim() == null
        ? model.rows.issued.get(call.order().issuedCoupon())
        : model.couponRules.heldOrDraft(call.claim(), user(call));
  }

  private String checkCoupon(Call.Cart call, Map<Long, MergedLine> cart) {
    Call.Order c = call.order();
    List<Option> options = cart.keySet().stream().map(model.rows.options::get).toList();
    var basket = new Basket(options, goods(cart), c.discount());
    if (call.claim() == null) {
      return checkCoupon(c.issuedCoupon(), user(call), basket);
    }
    String rejection = isNewClaim(call) ? model.couponRules.checkAvailable(call.claim()) : null;
    return rejection != null ? rejection : checkUsable(coupon(call), basket);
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

  private String checkSum(Call.Cart call, Map<Long, MergedLine> cart) {
    BigInteger total = BigInteger.valueOf(call.order().fee());
    for (Map.Entry<Long, MergedLine> line : cart.entrySet()) {
      long price = unitPrice(line);
      MergedLine wanted = line.getValue();
      total = total.add(times(price, wanted.units())).add(BigInteger.valueOf(wanted.charge()));
      if (total.compareTo(call.rates() == null ? MAX_AMOUNT : MAX_AMOUNT.shiftRight(1)) > 0) {
        return ResultFormat.rejection("AMOUNT_OUT_OF_RANGE", "total of the order", price);
      }
    }
    return null;
  }

  private static BigInteger times(long one, long other) {
    return BigInteger.valueOf(one).multiply(BigInteger.valueOf(other));
  }

  private long unitPrice(Map.Entry<Long, MergedLine> line) {
    return Objects.requireNonNullElse(
        line.getValue().price(), model.rows.options.get(line.getKey()).price);
  }

  private long price(Map.Entry<Long, MergedLine> line) {
    return unitPrice(line) * line.getValue().units();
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

  /** What a coupon's conditions depend on. */
  public record Basket(List<Option> options, long goods, long discount) {
    public static Basket of(Order order) {
      List<Option> options = order.items.stream().map(Item::option).toList();
      return new Basket(options, Arrays.stream(CartRules.goods(order)).sum(), order.ownDiscount);
    }
  }

  String checkCoupon(Long id, User user, Basket basket) {
    if (id == null) {
      return null;
    }
    Issued issued = model.rows.issued.get(id);
    if (issued == null || !model.isOwner(issued, user)) {
      return ResultFormat.rejection("ISSUED_COUPON_NOT_FOUND", id);
    }
    return checkUsable(issued, basket);
  }

  String checkUsable(Issued issued, Basket basket) {
    long id = issued.id;
    if (issued.used) {
      return ResultFormat.rejection("COUPON_ALREADY_USED", id);
    }
    if (model.isOver(issued.expires)) {
      return ResultFormat.rejection("COUPON_EXPIRED", id, issued.expires);
    }
    Call.Terms terms = issued.coupon.made.terms();
    if (terms.scope() != null
        && basket.options.stream().noneMatch(option -> terms.includes(option.product.id))) {
      return ResultFormat.rejection("COUPON_NOT_APPLICABLE", id, issued.coupon.id);
    }
    long rest = basket.goods - Math.min(basket.discount, basket.goods);
    return model.reachesMinimum(rest, terms)
        ? null
        : ResultFormat.rejection("BELOW_MINIMUM_ORDER", id, terms.minimum(), rest);
  }

  private Order draft(Call.Cart call, Map<Long, MergedLine> cart, Issued issued) {
    Call.Order c = call.order();
    Order order = new Order();
    order.user = model.rows.users.get(c.user());
    order.issued = issued;
    order.externalId = c.externalId();
    order.fee = c.fee();
    order.total = total(cart) + c.fee();
    order.ownDiscount = c.discount();
    order.itemDiscounts = cart.entrySet().stream().map(this::ownDiscount).toList();
    order.items = cart.entrySet().stream().map(this::item).toList();
    applyDiscounts(order, c.discount());
    order.tax = call.rates() == null ? null : new ModelTax(order, call.rates());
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
    Call.Terms terms = order.issued == null ? null : order.issued.coupon.made.terms();
    boolean isForSome = terms != null && !Arrays.equals(eligible(order, byItem), byItem);
    if (terms != null && !isForSome) {
      long rest = model.percentageBase(goods - shared, order);
      shared += model.discount(discount(terms, rest), goods - shared);
    }
    long[] shares = shares(byItem, shared, goods);
    if (isForSome) {
      shared += addCouponShares(order, shares);
    }
    order.items =
        IntStream.range(0, shares.length)
            .mapToObj(i -> order.items.get(i).withShare(shares[i] + order.itemDiscounts.get(i)))
            .toList();
    order.discount = shared + order.itemDiscounts.stream().mapToLong(Long::longValue).sum();
  }

  /** Adds the shares of a coupon that is for only some items, and returns its discount. */
  private static long addCouponShares(Order order, long[] shares) {
    long[] costs = goods(order);
    Arrays.setAll(costs, i -> costs[i] - shares[i]);
    long[] base = eligible(order, costs);
    long sum = Arrays.stream(base).sum();
    long discount = Math.min(sum, discount(order.issued.coupon.made.terms(), sum));
    long[] added = shares(base, discount, sum);
    Arrays.setAll(shares, i -> shares[i] + added[i]);
    return discount;
  }

  /** Returns the amounts of the items that the order's coupon is for, and 0 for the others. */
  private static long[] eligible(Order order, long[] amounts) {
    Call.Terms terms = order.issued.coupon.made.terms();
    return IntStream.range(0, amounts.length)
        .mapToLong(i -> terms.includes(order.items.get(i).option().product.id) ? amounts[i] : 0)
        .toArray();
  }

  private static long discount(Call.Terms terms, long goods) {
    if (!terms.isPercent()) {
      return terms.discount();
    }
    long part = times(goods, terms.discount()).divide(BigInteger.valueOf(100)).longValueExact();
    return terms.atMost() == null ? part : Math.min(part, terms.atMost());
  }

  /** Splits a discount or a tax among the items by the largest remainder method. */
  static long[] shares(long[] byItem, long discount, long goods) {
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
        unitPrice(line),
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
