package io.orderingengine.contract.model;

import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What the model knows: its entities by their numbers, and what was ever written down. */
final class ModelRows {
  final Map<Long, User> users = new LinkedHashMap<>();
  final Map<Long, Product> products = new LinkedHashMap<>();
  final Map<Long, Option> options = new LinkedHashMap<>();

  /** The limit of each customer's last order of limited options. */
  final Map<Counted, Long> limits = new HashMap<>();

  final Map<Long, Coupon> coupons = new LinkedHashMap<>();
  final Map<Long, Issued> issued = new LinkedHashMap<>();
  final Map<Long, Order> orders = new LinkedHashMap<>();

  /** Who has an external id, by kind and id. */
  final Map<String, Long> externalIds = new HashMap<>();

  /** What was paid outside, by reference. */
  final Map<String, Ledger> paid = new LinkedHashMap<>();

  /** History, stock adjustments and events, as they happened. */
  final List<String> entries = new ArrayList<>();

  /** Whether the engine has a refund handler. */
  boolean hasHandler;

  static final class Product {
    long id;
    String name = "Mug";
    String externalId;
    Instant created;
    Instant modified;
  }

  static final class User {
    long id;
    String name;
    String email;
    String externalId;
    long balance;
    Instant created;
    Instant modified;
    Instant changed;
  }

  static final class Option {
    long id;
    Product product;
    String externalId;
    long price;
    long stock;
    boolean onSale = true;
    Long perCustomer;

    /** The option that counts what customers buy of this one, if it has a limit. */
    Option counter;

    boolean sharesLimit;
    Instant created;
    Instant modified;

    String itemName() {
      return "Acme " + product.name + ", red";
    }
  }

  static final class Coupon {
    long id;
    Call.CreateCoupon made;
    String name;
    long quantity;
    long opening;
    long validSeconds;
    Instant openFrom;
    Instant openUntil;
    Instant usableUntil;
    boolean followsEnd;
    Instant created;
    Instant modified;
  }

  static final class Issued {
    long id;
    User user;
    Coupon coupon;
    boolean used;
    Instant usedAt;
    Instant expires;
    Instant created;
  }

  /** The counter is that of the option when it was ordered. */
  record Item(
      Option option,
      Option counter,
      String name,
      long unitPrice,
      long quantity,
      long share,
      long charge) {
    /**
     * What the first units return: their price, less their part of the discounts, and with their
     * part of the charge, each part rounded down.
     */
    BigInteger returned(long units) {
      return BigInteger.valueOf(unitPrice)
          .multiply(BigInteger.valueOf(units))
          .subtract(part(share, units))
          .add(part(charge, units));
    }

    Item withShare(long newShare) {
      return new Item(option, counter, name, unitPrice, quantity, newShare, charge);
    }

    private BigInteger part(long amount, long units) {
      return BigInteger.valueOf(amount)
          .multiply(BigInteger.valueOf(units))
          .divide(BigInteger.valueOf(quantity));
    }
  }

  /** Units of one item that came back. */
  record Back(long refunded, long restocked) {
    static final Back NONE = new Back(0, 0);

    static Back of(Call.Returned line) {
      return new Back(line.quantity(), line.restocked() ? line.quantity() : 0);
    }

    Back plus(Back other) {
      return new Back(refunded + other.refunded, restocked + other.restocked);
    }
  }

  static final class Order {
    long id;
    User user;
    Issued issued;
    String status;
    String payment;
    List<Item> items;
    long total;
    long discount;
    String externalId;
    Instant expires;
    Instant paidAt;
    Instant shippedAt;
    Instant couponReturnedAt;

    /** When it last changed without its payment row. */
    Instant restated;

    long version = 1;
    Instant created;
    Instant modified;

    /** A part of the total. */
    long fee;

    /** The application's discount on the whole order. */
    long ownDiscount;

    /** The application's discount on each item. */
    List<Long> itemDiscounts;

    boolean isExpired;

    /** What the balance paid when the order was placed, if the rest is paid later. */
    Long prepaid;

    /** What was refunded without units. */
    Long goodwill;

    /** What the shop kept of returned units. */
    long kept;

    /** When it was accepted unpaid. */
    Instant accepted;

    /** What came back, by option. */
    final Map<Long, Back> back = new HashMap<>();

    /** Under which it was paid outside. */
    String reference;

    final List<Ledger> payments = new ArrayList<>();

    /** What the balance has paid of the rest, when the order became paid. */
    long rest;

    /** What the balance has paid in place of provider money that was taken back. */
    long settled;

    /** The part of the refunds that lowered the amount due before it was paid. */
    long deducted;

    boolean hasRefunds;

    final PendingRefunds pending = new PendingRefunds();

    boolean is(String wanted) {
      return status.equals(wanted);
    }

    Back back(Item item) {
      return back.getOrDefault(item.option().id, Back.NONE);
    }

    boolean awaitsPayment() {
      return is("PLACED") && accepted == null;
    }

    /** Whether it can still be paid from the balance. */
    boolean isOpen(Model model) {
      return status.equals("PLACED") && (accepted != null || !model.isOver(expires));
    }

    boolean isReturned() {
      return items.stream().allMatch(item -> back(item).refunded() == item.quantity());
    }

    BigInteger worthOfReturned() {
      return items.stream()
          .map(item -> item.returned(back(item).refunded()))
          .reduce(BigInteger.ZERO, BigInteger::add);
    }

    long amount() {
      return total - discount;
    }

    long prepaid() {
      return prepaid == null ? 0 : prepaid;
    }

    /** The part of the price that the balance does not pay. */
    long outside() {
      return expires == null ? 0 : amount() - prepaid() - rest;
    }

    void restate(Model model) {
      restated = model.modified(lastChange());
      version++;
    }

    /** The payment row changes only with its status. */
    void change(Model model, String paymentStatus) {
      if (!paymentStatus.equals(payment)) {
        payment = paymentStatus;
        modified = model.modified(modified);
      }
      restate(model);
    }

    /** Not everything that changes the order changes its payment. */
    Instant lastChange() {
      return Stream.of(shippedAt, couponReturnedAt, restated)
          .filter(Objects::nonNull)
          .reduce(modified, (one, other) -> other.isAfter(one) ? other : one);
    }
  }

  /** What a user buys of the options that one of them counts. */
  record Counted(User user, Option counter) {}

  /** Returns zero with a refund handler: how many versions an attempt takes is not specified. */
  long version(Order order) {
    return hasHandler ? 0 : order.version;
  }

  /** Everything as lines, to be compared with the rows of a store. */
  List<String> lines() {
    List<String> lines = new ArrayList<>(entries);
    for (User u : users.values()) {
      lines.add(Text.line("user", u.id, u.name, u.email, u.externalId, u.created, u.changed));
      lines.add(Text.line("balance", u.id, u.balance, u.created, u.modified));
    }
    products
        .values()
        .forEach(
            p ->
                lines.add(Text.line("product", p.id, p.name, p.externalId, p.created, p.modified)));
    for (Option o : options.values()) {
      lines.add(
          Text.line(
              "option",
              o.id,
              o.product.id,
              o.price,
              o.stock,
              o.onSale,
              o.perCustomer,
              o.counter == null ? null : o.counter.id,
              o.itemName(),
              o.externalId,
              o.created,
              o.modified));
    }
    for (Coupon c : coupons.values()) {
      lines.add(
          Text.line(
              "coupon",
              c.id,
              c.name,
              c.made.terms(),
              c.quantity,
              c.opening,
              c.validSeconds,
              c.openFrom,
              c.openUntil,
              c.usableUntil,
              c.made.externalId(),
              c.created,
              c.modified));
    }
    for (Issued i : issued.values()) {
      lines.add(
          Text.line(
              "issued",
              i.id,
              i.user.id,
              i.coupon.id,
              i.used ? "USED" : "ISSUED",
              i.usedAt,
              i.expires,
              i.created));
    }
    orders.values().forEach(order -> OrderLines.add(order, version(order), lines));
    paid.values().forEach(payment -> lines.add(payment.line()));
    addLimits(lines);
    addSales(lines);
    return lines.stream().sorted().toList();
  }

  /** How many of the units that an option counts a user has now. */
  long bought(User user, Option counter) {
    return orders.values().stream()
        .filter(order -> order.user == user && !order.status.equals("CANCELLED"))
        .flatMap(
            order ->
                order.items.stream()
                    .filter(item -> item.counter() == counter)
                    .map(item -> item.quantity() - order.back(item).refunded()))
        .mapToLong(Long::longValue)
        .sum();
  }

  /** What is left to those who have ever ordered a limited option, of the limit at that time. */
  private void addLimits(List<String> lines) {
    limits.forEach(
        (counted, most) -> {
          long left = most - bought(counted.user(), counted.counter());
          lines.add(Text.line("limit", counted.user().id, counted.counter().id, most, left));
        });
  }

  /** What of each product was sold, by the quarter of an hour of the orders. */
  private void addSales(List<String> lines) {
    Map<List<Object>, Long> sales = new HashMap<>();
    for (Order order : orders.values()) {
      for (Item item : order.status.equals("CANCELLED") ? List.<Item>of() : order.items) {
        Instant minute = order.created.truncatedTo(ChronoUnit.MINUTES);
        Instant quarter = minute.minusSeconds(minute.getEpochSecond() % 900);
        long units = item.quantity() - order.back(item).refunded();
        sales.merge(List.of(item.option().product.id, quarter), units, Long::sum);
      }
    }
    addSales(sales, lines);
  }

  /** Adds a line for each product of which something was sold. */
  static void addSales(Map<List<Object>, Long> sales, List<String> lines) {
    sales.forEach(
        (productAndTime, units) -> {
          if (units != 0) {
            lines.add(Text.line("sold", productAndTime.get(0), productAndTime.get(1), units));
          }
        });
  }
}
