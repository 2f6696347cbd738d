package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.check.CopiedFields;
import io.orderingengine.check.Require;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a user wants to order. Immutable: each method returns a changed copy.
 *
 * <p>Items, discounts, charges and fees add up. A setting, such as {@link #coupon} or {@link
 * #fromBalance}, has one value: the last one set.
 */
public final class Checkout {
  /** The maximum number of items in an order; items for the same option count as one. */
  public static final int MAX_ITEMS = 1_000;

  /** The maximum number of units of one option in an order, 10<sup>9</sup>. */
  public static final long MAX_QUANTITY = 1_000_000_000;

  private final Fields fields;

  private Checkout(Fields fields) {
    this.fields = fields;
  }

  private static final class Fields extends CopiedFields<Fields> {
    final UserId userId;
    List<CheckoutItem> items = List.of();
    @Nullable IssuedCouponId issuedCouponId;
    Money discount = Money.ZERO;
    @Nullable Money expectedTotal;
    @Nullable String externalId;
    @Nullable Duration payWithin;
    Map<ProductOptionId, Money> discounts = Map.of();
    Map<ProductOptionId, Money> charges = Map.of();
    Money fee = Money.ZERO;
    @Nullable Money fromBalance;
    @Nullable Money expectedPayment;

    /** The options whose charges were added rather than set. */
    Set<ProductOptionId> addedCharges = Set.of();

    @Nullable ProductOptionId droppedCharge;

    Fields(UserId userId) {
      this.userId = userId;
    }
  }

  /** A checkout by this user, with no items yet. */
  public static Checkout by(UserId userId) {
    return new Checkout(new Fields(Require.present("userId", userId)));
  }

  /** Adds units of an option, 1 to {@link #MAX_QUANTITY}. */
  public Checkout item(ProductOptionId optionId, long quantity) {
    return items(List.of(new CheckoutItem(optionId, quantity)));
  }

  /**
   * Adds units with an amount on top of them, such as for an engraving. A cart may have several
   * such lines of one option; their units and amounts add up.
   *
   * @param charge zero or more, for these units together
   */
  public Checkout item(ProductOptionId optionId, long quantity, Money charge) {
    return item(optionId, quantity).addCharge(optionId, charge);
  }

  /** Adds items. Items for the same option are merged. */
  public Checkout items(Collection<CheckoutItem> added) {
    Require.present("items", added);
    Map<ProductOptionId, CheckoutItem> merged = new LinkedHashMap<>();
    fields.items.forEach(item -> merged.put(item.optionId(), item));
    added.forEach(
        item -> merged.merge(Require.present("items", item).optionId(), item, CheckoutItem::plus));
    Require.within(0, MAX_ITEMS, "items", merged.size());
    List<CheckoutItem> all = List.copyOf(merged.values());
    return new Checkout(fields.with(next -> next.items = all));
  }

  /** Uses a coupon that the user holds. An order takes one, so it replaces an earlier coupon. */
  public Checkout coupon(IssuedCouponId id) {
    Require.present("issuedCouponId", id);
    return new Checkout(fields.with(next -> next.issuedCouponId = id));
  }

  /**
   * Adds a discount that the application has calculated by rules of its own. It is shared among the
   * items, and returned units give back their share, as with a coupon. All discounts together are
   * at most the price of the goods.
   *
   * @param amount zero or more
   */
  public Checkout addDiscount(Money amount) {
    Money sum = sum("discount", fields.discount, amount);
    return new Checkout(fields.with(next -> next.discount = sum));
  }

  /**
   * Adds an amount off an item, such as a coupon for certain products or the price of a bundle. An
   * item's discounts are at most the price of its units. A coupon's percentage and minimum order
   * apply to what is left, and returned units give back their share.
   *
   * @param optionId an option in this checkout
   * @param amount zero or more, for all units together
   */
  public Checkout addDiscount(ProductOptionId optionId, Money amount) {
    Money sum = sum("discount", discount(Require.present("optionId", optionId)), amount);
    Map<ProductOptionId, Money> amounts = with(optionId, "discount", sum, fields.discounts);
    return new Checkout(fields.with(next -> next.discounts = amounts));
  }

  /**
   * Adds an amount on top of an item, such as tax or a deposit. No discount applies to it, and
   * returned units bring back their share.
   *
   * @param optionId an option in this checkout
   * @param amount zero or more, for all units together
   */
  public Checkout addCharge(ProductOptionId optionId, Money amount) {
    Money sum = sum("charge", charge(Require.present("optionId", optionId)), amount);
    Map<ProductOptionId, Money> amounts = with(optionId, "charge", sum, fields.charges);
    Set<ProductOptionId> added = new HashSet<>(fields.addedCharges);
    if (amount.isPositive()) {
      added.add(optionId);
    }
    return new Checkout(
        fields.with(
            next -> {
              next.charges = amounts;
              next.addedCharges = added;
            }));
  }

  /**
   * Adds a fee on the whole order, such as for delivery or gift wrapping. No discount applies to
   * it. It is refunded if the order is cancelled, or with {@link Orders#refund}.
   *
   * @param amount zero or more
   */
  public Checkout addFee(Money amount) {
    Money sum = sum("fee", fields.fee, amount);
    return new Checkout(fields.with(next -> next.fee = sum));
  }

  private static Money sum(String field, Money earlier, Money amount) {
    Require.notNegative(field, Require.present(field, amount).amount());
    if (amount.amount() > Long.MAX_VALUE - earlier.amount()) {
      throw new InvalidArgumentException(
          field, amount, "must fit into 64 bits together with " + earlier + ", but was " + amount);
    }
    return earlier.plus(amount);
  }

  /**
   * Sets the application's own discount, and replaces an earlier one.
   *
   * @deprecated Use {@link #addDiscount(Money)}, which keeps earlier discounts.
   */
  @Deprecated
  public Checkout discount(Money amount) {
    Require.notNegative("discount", Require.present("discount", amount).amount());
    return new Checkout(fields.with(next -> next.discount = amount));
  }

  /**
   * Sets the amount off an item, and replaces an earlier one.
   *
   * @deprecated Use {@link #addDiscount(ProductOptionId, Money)}, which keeps earlier discounts.
   */
  @Deprecated
  public Checkout discount(ProductOptionId optionId, Money amount) {
    Map<ProductOptionId, Money> amounts = with(optionId, "discount", amount, fields.discounts);
    return new Checkout(fields.with(next -> next.discounts = amounts));
  }

  /**
   * Sets the amount on top of an item, and replaces one that this method has set. If it would
   * replace a charge that was added, such as with {@link #item(ProductOptionId, long, Money)}, the
   * checkout is {@linkplain #validate invalid}.
   *
   * @deprecated Use {@link #addCharge}, which keeps earlier charges.
   */
  @Deprecated
  public Checkout charge(ProductOptionId optionId, Money amount) {
    Map<ProductOptionId, Money> amounts = with(optionId, "charge", amount, fields.charges);
    return new Checkout(
        fields.with(
            next -> {
              next.charges = amounts;
              if (fields.addedCharges.contains(optionId)) {
                next.droppedCharge = optionId;
              }
            }));
  }

  private Map<ProductOptionId, Money> with(
      ProductOptionId optionId, String field, Money amount, Map<ProductOptionId, Money> amounts) {
    Require.present("optionId", optionId);
    Require.notNegative(field, Require.present(field, amount).amount());
    if (fields.items.stream().noneMatch(item -> item.optionId().equals(optionId))) {
      throw new InvalidArgumentException(
          "optionId", optionId, "must be in the checkout first, but was " + optionId);
    }
    Map<ProductOptionId, Money> all = new HashMap<>(amounts);
    all.put(optionId, amount);
    return Map.copyOf(all);
  }

  /**
   * Sets the fee on the whole order, and replaces an earlier one.
   *
   * @deprecated Use {@link #addFee}, which keeps earlier fees.
   */
  @Deprecated
  public Checkout fee(Money amount) {
    Require.notNegative("fee", Require.present("fee", amount).amount());
    return new Checkout(fields.with(next -> next.fee = amount));
  }

  /**
   * Sets how much the user's balance pays at most. {@link Orders#place} takes it at once, and the
   * rest, {@link Order#toPay}, is paid later. {@link Orders#checkout} must take the whole payment,
   * so it is rejected with {@link RemainderUnpaid} if this amount is less.
   *
   * @param amount zero or more; what exceeds the payment stays in the balance
   */
  public Checkout fromBalance(Money amount) {
    Require.notNegative("fromBalance", Require.present("fromBalance", amount).amount());
    return new Checkout(fields.with(next -> next.fromBalance = amount));
  }

  /**
   * Sets the amount that the customer has agreed to pay: the {@link Order#paymentAmount}, after all
   * discounts and the coupon, with all charges and fees, and including the part from the balance.
   * If the amount differs, the order is rejected with {@link PaymentAmountChanged}.
   *
   * @param amount zero or more
   */
  public Checkout expectPayment(Money amount) {
    Require.notNegative("expectedPayment", Require.present("expectedPayment", amount).amount());
    return new Checkout(fields.with(next -> next.expectedPayment = amount));
  }

  /**
   * Sets the expected total before discounts, with all charges and the fee. If the total differs,
   * the order is rejected with {@link TotalChanged}.
   *
   * @deprecated Use {@link #expectPayment}, which checks the amount that is charged.
   */
  @Deprecated
  public Checkout expectTotal(Money total) {
    Require.notNegative("expectedTotal", Require.present("expectedTotal", total).amount());
    return new Checkout(fields.with(next -> next.expectedTotal = total));
  }

  /** Sets the application's own id for this order: 1 to 255 characters, unique among orders. */
  public Checkout externalId(String externalId) {
    Require.text("externalId", externalId, Require.TEXT);
    return new Checkout(fields.with(next -> next.externalId = externalId));
  }

  /**
   * Sets how long the order may stay unpaid, such as a day for a bank transfer, instead of the
   * engine's time for all orders. Only {@link Orders#place} needs it.
   *
   * @param time at most 100 years
   */
  public Checkout payWithin(Duration time) {
    Duration exact = Require.positive("payWithin", time);
    return new Checkout(fields.with(next -> next.payWithin = exact));
  }

  /**
   * Checks that no call has replaced an added charge. The engine calls this method for each new
   * order. A retry whose idempotency key already has an order returns that order instead.
   *
   * @throws InvalidArgumentException if a charge was replaced
   */
  public void validate() {
    if (fields.droppedCharge != null) {
      throw new InvalidArgumentException(
          "charge",
          charge(fields.droppedCharge),
          "must not replace the charge that option "
              + fields.droppedCharge
              + " already has: call addCharge");
    }
  }

  /** The user who places the order. */
  public UserId userId() {
    return fields.userId;
  }

  /** The items, one for each option, in the order in which the options were first added. */
  public List<CheckoutItem> items() {
    return fields.items;
  }

  /** The coupon to use, or null. */
  public @Nullable IssuedCouponId issuedCouponId() {
    return fields.issuedCouponId;
  }

  /** The application's own discount. */
  public Money discount() {
    return fields.discount;
  }

  /** The expected total before discount, or null. */
  public @Nullable Money expectedTotal() {
    return fields.expectedTotal;
  }

  /** Returns the expected amount to pay, or null. */
  public @Nullable Money expectedPayment() {
    return fields.expectedPayment;
  }

  /** The external id, or null. */
  public @Nullable String externalId() {
    return fields.externalId;
  }

  /** How long the order may stay unpaid, or null for the engine's time. */
  public @Nullable Duration payWithin() {
    return fields.payWithin;
  }

  /** The amount off an item. */
  public Money discount(ProductOptionId optionId) {
    return fields.discounts.getOrDefault(optionId, Money.ZERO);
  }

  /** The amount on top of an item. */
  public Money charge(ProductOptionId optionId) {
    return fields.charges.getOrDefault(optionId, Money.ZERO);
  }

  /** The fee on the whole order. */
  public Money fee() {
    return fields.fee;
  }

  /** The part of the payment to take from the balance when the order is placed. */
  public Money fromBalance() {
    return fields.fromBalance == null ? Money.ZERO : fields.fromBalance;
  }

  /** Returns whether {@link #fromBalance(Money)} was set, even to zero. */
  public boolean limitsBalance() {
    return fields.fromBalance != null;
  }

  @Override
  public String toString() {
    return "Checkout[userId=%s, items=%s, issuedCouponId=%s, discount=%s, expectedTotal=%s, externalId=%s, payWithin=%s, discounts=%s, charges=%s, fee=%s, fromBalance=%s, expectedPayment=%s]"
        .formatted(
            userId(),
            items(),
            issuedCouponId(),
            discount(),
            expectedTotal(),
            externalId(),
            payWithin(),
            fields.discounts,
            fields.charges,
            fee(),
            fromBalance(),
            expectedPayment());
  }
}
