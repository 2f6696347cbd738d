package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state of the reference model: its numbered entities, its balance and stock histories, and its
 * events.
 */
public final class ModelState {
  final Map<Long, User> users = new LinkedHashMap<>();
  final Map<Long, Product> products = new LinkedHashMap<>();
  final Map<Long, Option> options = new LinkedHashMap<>();

  /**
   * The purchase limit that applied to each user's latest order, keyed by user and purchase limit
   * counter.
   */
  final Map<LimitKey, Long> limits = new HashMap<>();

  final Map<Long, Coupon> coupons = new LinkedHashMap<>();
  public final Map<Long, Issued> issued = new LinkedHashMap<>();
  final Map<Long, Order> orders = new LinkedHashMap<>();

  /**
   * The entity number for each external id. The map key is the entity kind followed by the external
   * id.
   */
  final Map<String, Long> externalIds = new HashMap<>();

  /** The provider payments, by payment reference. */
  final Map<String, ModelPayment> providerPayments = new LinkedHashMap<>();

  /** The balance history entries, stock adjustments and events, in the order they were written. */
  final List<String> entries = new ArrayList<>();

  /** Whether the engine has a refund handler. */
  boolean hasHandler;

  static final class Product {
    public long id;
    public String name = "Mug";
    public String externalId;
    Instant created;
    Instant modified;
  }

  public static final class User {
    public long id;
    public String name;
    public String email;
    public String externalId;
    public long balance;
    Instant created;
    Instant modified;
    Instant changed;

    boolean isErased() {
      return name.isEmpty();
    }
  }

  public static final class Option {
    public long id;
    Product product;
    public String externalId;
    public long price;
    public long stock;
    public long shortage;

    /** The incoming units, or null if the option has never had any. */
    Long incoming;

    public boolean onSale = true;
    public Long perCustomer;

    /**
     * The option whose purchase limit counter this option uses, or null if there is no purchase
     * limit. Options with a shared limit use the same counter.
     */
    Option counter;

    boolean sharesLimit;
    Instant created;
    Instant modified;

    public String itemName() {
      return "Acme " + product.name + ", red";
    }
  }

  public static final class Coupon {
    public long id;
    Call.CreateCoupon made;
    public String externalId;
    public String name;
    public long quantity;
    long opening;
    long validSeconds;
    Instant openFrom;
    Instant openUntil;
    public Instant usableUntil;
    boolean followsEnd;
    Instant created;
    Instant modified;
  }

  public static final class Issued {
    public long id;
    User user;
    public Coupon coupon;
    boolean used;

    /** The unpaid order that has claimed the coupon, or null. */
    Order claimedBy;

    /** Whether the claim has ended, so that the user no longer holds the coupon. */
    boolean isReleased;

    Instant validFrom;
    public Instant usedAt;
    public Instant expires;
    Instant created;
  }

  /**
   * An order item.
   *
   * @param counter the option whose purchase limit counter applied when the order was placed
   * @param key identifies the item within its order
   * @param value what a replacement has taken over from the exchanged units
   */
  public record Item(
      Option option,
      Option counter,
      String name,
      long unitPrice,
      long quantity,
      long share,
      long charge,
      long key,
      long value,
      Instant created) {
    /**
     * Returns the refund for returning the given number of units: their price, minus their share of
     * the item's discounts, plus their share of the item's extra charge. Both shares are rounded
     * down.
     */
    BigInteger returned(long units) {
      return BigInteger.valueOf(unitPrice)
          .multiply(BigInteger.valueOf(units))
          .subtract(part(share, units))
          .add(part(charge, units))
          .add(part(value, units));
    }

    Item withShare(long newShare) {
      return new Item(
          option, counter, name, unitPrice, quantity, newShare, charge, key, value, created);
    }

    Item withCharge(long newCharge) {
      return new Item(
          option, counter, name, unitPrice, quantity, share, newCharge, key, value, created);
    }

    BigInteger part(long amount, long units) {
      return BigInteger.valueOf(amount)
          .multiply(BigInteger.valueOf(units))
          .divide(BigInteger.valueOf(quantity));
    }
  }

  /** The refunded units and the restocked units of one order item. */
  public record ReturnedCount(long refunded, long restocked) {
    static final ReturnedCount NONE = new ReturnedCount(0, 0);

    public static ReturnedCount of(Call.Returned line) {
      return new ReturnedCount(line.quantity(), line.restocked() ? line.quantity() : 0);
    }

    ReturnedCount plus(ReturnedCount other) {
      return new ReturnedCount(refunded + other.refunded, restocked + other.restocked);
    }
  }

  public static final class Order {
    public long id;
    User user;
    public Issued issued;
    public String status;
    public String payment;
    public List<Item> items;
    long total;
    long discount;
    public String externalId;
    public Instant expires;
    public Instant paidAt;
    public Instant shippedAt;
    Instant couponReturnedAt;

    /** The time at which a correction last made the order unpaid again, or null. */
    Instant reopenedAt;

    /**
     * The time of the last change to the order row. It can be later than the last change to the
     * payment row.
     */
    Instant rowModified;

    public long version = 1;
    Instant created;
    Instant modified;

    /** The order's fee, which is included in {@link #total}. */
    public long fee;

    /** The application's discount on the whole order. */
    long ownDiscount;

    /** The application's discount on each item. */
    List<Long> itemDiscounts;

    final Map<String, String> metadata = new TreeMap<>();
    public final Set<String> holds = new TreeSet<>();
    public Integer termDays;

    /** The tax, or null if the cart had no rates. */
    ModelTax tax;

    boolean isExpired;

    /** The order that has replaced this one, or null. */
    Order successor;

    /** The number of replacements in a row that have led to this order. */
    public int replacements;

    /** The amount paid from the balance while the rest of the price was still due, or null. */
    Long prepaid;

    /** The plain amounts that were refunded. */
    long goodwill;

    long refundedFee;

    /** The price reduction of each item's remaining units, by item key. */
    final Map<Long, Long> reductions = new HashMap<>();

    /** The amount that the shop withheld from item refunds. */
    long withheld;

    /** The time at which the shop accepted the order without payment, or null. */
    Instant accepted;

    /** The value of all units that were exchanged. */
    long exchanged;

    /** The provider money that was refunded as store credit. */
    long credited;

    /** The parts of {@link #credited}, each of which has its own balance entry. */
    final List<Long> credits = new ArrayList<>();

    /** The amount that was due at the latest write-off. */
    long writeOffLimit;

    long reversalsAtWriteOff;

    /** The amount that was due after the previous call, while a write-off exists. */
    long lastDue;

    /** The waived amounts, by day in UTC. */
    final Map<LocalDate, Long> waivers = new HashMap<>();

    /** Whether the order ended unpaid after shipment, even if a return had made it paid. */
    boolean isSaleTakenBack;

    /** The number of items at the last shipment. Later items are unshipped replacements. */
    int shippedItems;

    Instant firstShippedAt;

    /** The refunded and restocked units, by item key. */
    final Map<Long, ReturnedCount> returned = new HashMap<>();

    /** The reference of the provider payment that paid the order, or null. */
    public String reference;

    final List<ModelPayment> payments = new ArrayList<>();

    /** The last amount paid from the balance, which covered the rest of the order's price. */
    long finalBalancePayment;

    /** The amount paid from the balance to cover chargebacks and double refunds. */
    long settled;

    /**
     * The part of the refunds that only lowered the amount due, because the order was still unpaid.
     */
    long deducted;

    boolean hasRefunds;

    /**
     * Whether the whole price was waived before payment, by a waiver or by a refund before
     * shipment.
     */
    boolean isWaived;

    /** Whether returned units made the order paid, because earlier payments covered the rest. */
    boolean isPaidByReturn;

    final ModelRefundQueue pending = new ModelRefundQueue();

    public boolean is(String wanted) {
      return status.equals(wanted);
    }

    ReturnedCount returned(Item item) {
      return returned.getOrDefault(item.key(), ReturnedCount.NONE);
    }

    long reduction(Item item) {
      return reductions.getOrDefault(item.key(), 0L);
    }

    /** Returns the value of an item's remaining units, before any reduction. */
    long remainingValue(Item item) {
      return item.returned(item.quantity())
          .subtract(item.returned(returned(item).refunded()))
          .longValueExact();
    }

    public long otherRefunds() {
      return goodwill + refundedFee + reductions.values().stream().mapToLong(Long::longValue).sum();
    }

    boolean awaitsPayment() {
      return is("PLACED") && accepted == null;
    }

    /** Returns whether the order is unpaid and can still be paid from the balance. */
    boolean isOpen(ReferenceModel model) {
      return status.equals("PLACED") && (accepted != null || !model.isOver(expires));
    }

    public boolean isReturned() {
      return items.stream().allMatch(item -> returned(item).refunded() == item.quantity());
    }

    BigInteger worthOfReturned() {
      return items.stream()
          .map(item -> item.returned(returned(item).refunded()))
          .reduce(BigInteger.ZERO, BigInteger::add)
          .subtract(BigInteger.valueOf(exchanged));
    }

    public long amount() {
      return total - discount;
    }

    long prepaid() {
      return prepaid == null ? 0 : prepaid;
    }

    /** Returns the part of the price that is not paid from the balance. */
    public long providerPart() {
      return expires == null ? 0 : amount() - prepaid() - finalBalancePayment;
    }

    void touch(ReferenceModel model) {
      rowModified = model.modified(lastChange());
      version++;
    }

    /**
     * Records a change to the order. Updates the payment row's time only if the payment status
     * changes.
     */
    void change(ReferenceModel model, String paymentStatus) {
      if (!paymentStatus.equals(payment)) {
        payment = paymentStatus;
        modified = model.modified(modified);
      }
      touch(model);
    }

    /**
     * Returns the order's modification time, including changes that leave the payment row
     * untouched.
     */
    Instant lastChange() {
      return Stream.of(shippedAt, couponReturnedAt, rowModified)
          .filter(Objects::nonNull)
          .reduce(modified, (one, other) -> other.isAfter(one) ? other : one);
    }
  }

  /** Identifies one user's purchases of the options that share a purchase limit. */
  record LimitKey(User user, Option counter) {}

  /**
   * Returns an order's version, or zero if the engine has a refund handler. With a handler, the
   * version is unpredictable, because the API does not specify how often sending a refund
   * increments it.
   */
  public long version(Order order) {
    return hasHandler ? 0 : order.version;
  }

  /** Returns the state as sorted text lines, for comparison with a store's rows. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(entries);
    for (User u : users.values()) {
      lines.add(
          ResultFormat.line("user", u.id, u.name, u.email, u.externalId, u.created, u.changed));
      lines.add(ResultFormat.line("balance", u.id, u.balance, u.created, u.modified));
    }
    products
        .values()
        .forEach(
            p ->
                lines.add(
                    ResultFormat.line(
                        "product", p.id, p.name, p.externalId, p.created, p.modified)));
    for (Option o : options.values()) {
      if (o.incoming != null) {
        lines.add(ResultFormat.line("incoming", o.id, o.incoming));
      }

      lines.add(
          ResultFormat.line(
              "option",
              o.id,
              o.product.id,
              o.price,
              o.stock,
              o.shortage,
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
          ResultFormat.line(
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
              c.externalId,
              c.created,
              c.modified));
    }
    for (Issued i : issued.values()) {
      lines.add(
          ResultFormat.line(
              "issued",
              i.id,
              i.user.id,
              i.coupon.id,
              i.used ? "USED" : "ISSUED",
              i.usedAt,
              i.expires,
              i.created));
    }
    orders.values().forEach(order -> ModelOrderFormatter.add(order, version(order), lines));
    providerPayments.values().forEach(payment -> lines.add(payment.line()));
    addLimits(lines);
    addSales(lines);
    return lines.stream().sorted().toList();
  }

  /**
   * Returns the units that count against a user's purchase limit, excluding cancelled and refunded
   * units.
   */
  long bought(User user, Option counter) {
    return orders.values().stream()
        .filter(order -> order.user == user && !order.status.equals("CANCELLED"))
        .flatMap(
            order ->
                order.items.stream()
                    .filter(item -> item.counter() == counter)
                    .map(item -> item.quantity() - order.returned(item).refunded()))
        .mapToLong(Long::longValue)
        .sum();
  }

  /** Adds one line per user and purchase limit, showing how many units the user can still buy. */
  private void addLimits(List<String> lines) {
    limits.forEach(
        (counted, most) -> {
          long left = most - bought(counted.user(), counted.counter());
          lines.add(
              ResultFormat.line("limit", counted.user().id, counted.counter().id, most, left));
        });
  }

  /** Adds the units sold per product and 15-minute interval, based on the items' creation times. */
  private void addSales(List<String> lines) {
    Map<List<Object>, Long> sales = new HashMap<>();
    for (Order order : orders.values()) {
      for (Item item : order.status.equals("CANCELLED") ? List.<Item>of() : order.items) {
        Instant minute = item.created().truncatedTo(ChronoUnit.MINUTES);
        Instant quarter = minute.minusSeconds(minute.getEpochSecond() % 900);
        long units = item.quantity() - order.returned(item).refunded();
        sales.merge(List.of(item.option().product.id, quarter), units, Long::sum);
      }
    }
    addSales(sales, lines);
  }

  /** Adds a line for each product and interval with nonzero sales. */
  public static void addSales(Map<List<Object>, Long> sales, List<String> lines) {
    sales.forEach(
        (productAndTime, units) -> {
          if (units != 0) {
            lines.add(
                ResultFormat.line("sold", productAndTime.get(0), productAndTime.get(1), units));
          }
        });
  }
}
