package io.orderingengine.coupon;

import io.orderingengine.check.CopiedFields;
import io.orderingengine.check.Require;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A coupon to create. Immutable: each method returns a changed copy.
 *
 * <pre>{@code
 * NewCoupon.of(Money.of(3_000), 100).named("Welcome")
 * NewCoupon.percent(20, 500).atMost(Money.of(10_000)).minimumOrder(Money.of(30_000))
 * }</pre>
 */
public final class NewCoupon {
  /** How long an issued coupon can be used if neither a validity nor an end is set. */
  public static final Duration DEFAULT_VALIDITY = Duration.ofDays(365);

  /** A quantity for coupons that never run out. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  private static final int WHOLE = 100;

  private final Fields fields;

  private NewCoupon(Fields fields) {
    this.fields = fields;
    requireAfter(fields.issueFrom, "issueUntil", fields.issueUntil);
    requireAfter(fields.issueFrom, "usableUntil", fields.usableUntil);
  }

  private static final class Fields extends CopiedFields<Fields> {
    final Money discount;
    final int percent;
    final long quantity;
    @Nullable Money atMost;
    Money minimumOrder = Money.ZERO;
    @Nullable Duration validity;
    @Nullable Instant issueFrom;
    @Nullable Instant issueUntil;
    @Nullable Instant usableUntil;
    @Nullable String name;
    @Nullable String externalId;
    @Nullable CouponId id;

    Fields(Money discount, int percent, long quantity) {
      this.discount = discount;
      this.percent = percent;
      this.quantity = quantity;
    }
  }

  private static void requireAfter(@Nullable Instant from, String field, @Nullable Instant until) {
    if (from != null && until != null && !from.isBefore(until)) {
      throw new InvalidArgumentException(
          field, until, "must be after " + from + ", but was " + until);
    }
  }

  /**
   * A coupon with a fixed discount, which can be issued at any time.
   *
   * @param discount the discount on an order, above zero
   * @param quantity how many can be issued, at least 1, or {@link #UNLIMITED}
   */
  public static NewCoupon of(Money discount, long quantity) {
    Require.positive("discount", Require.present("discount", discount).amount());
    return of(discount, 0, quantity);
  }

  /**
   * A coupon that takes a percentage off an order, rounded down; it can be issued at any time.
   *
   * @param percent 1 to 100
   * @param quantity how many can be issued, at least 1, or {@link #UNLIMITED}
   */
  public static NewCoupon percent(int percent, long quantity) {
    Require.within(1, WHOLE, "percent", percent);
    return of(Money.ZERO, percent, quantity);
  }

  /**
   * A coupon that is only issued and used up, such as one for certain products: the application
   * calculates its discount, and adds it to the checkout.
   */
  public static NewCoupon withoutDiscount(long quantity) {
    return of(Money.ZERO, 0, quantity);
  }

  private static NewCoupon of(Money discount, int percent, long quantity) {
    Require.positive("quantity", quantity);
    return new NewCoupon(new Fields(discount, percent, quantity));
  }

  /** Sets the name to show to customers, 1 to 255 characters. */
  public NewCoupon named(String name) {
    Require.text("name", name, Require.TEXT);
    return new NewCoupon(fields.with(next -> next.name = name));
  }

  /**
   * Sets the highest discount of a percentage.
   *
   * @param amount above zero
   */
  public NewCoupon atMost(Money amount) {
    Require.positive("atMost", Require.present("atMost", amount).amount());
    if (fields.percent == 0) {
      throw new InvalidArgumentException(
          "atMost", amount, "limits a percentage, but this discount is fixed");
    }
    return new NewCoupon(fields.with(next -> next.atMost = amount));
  }

  /**
   * Sets what the goods of an order must cost at least, so that it can use the coupon. The
   * application's own discounts are taken off first, and so they are for a percentage.
   *
   * @param total above zero
   */
  public NewCoupon minimumOrder(Money total) {
    Require.positive("minimumOrder", Require.present("minimumOrder", total).amount());
    return new NewCoupon(fields.with(next -> next.minimumOrder = total));
  }

  /**
   * Sets how long an issued coupon can be used, counted from its issue; at most 100 years. The
   * coupon's {@linkplain #usableUntil(Instant) end} can cut this time short, but never extends it.
   */
  public NewCoupon validFor(Duration validity) {
    Duration exact = Require.positive("validity", validity);
    return new NewCoupon(fields.with(next -> next.validity = exact));
  }

  /** Sets the time at which issuing begins. */
  public NewCoupon issueFrom(Instant time) {
    Instant from = Require.time("issueFrom", time);
    return new NewCoupon(fields.with(next -> next.issueFrom = from));
  }

  /** Sets the time at which issuing ends. */
  public NewCoupon issueUntil(Instant time) {
    Instant until = Require.time("issueUntil", time);
    return new NewCoupon(fields.with(next -> next.issueUntil = until));
  }

  /**
   * Sets the time from which the coupon can no longer be used, however late it was issued. Issuing
   * ends then at the latest. Without {@link #validFor}, issued coupons last until this end.
   */
  public NewCoupon usableUntil(Instant time) {
    Instant end = Require.time("usableUntil", time);
    return new NewCoupon(fields.with(next -> next.usableUntil = end));
  }

  /** Sets the application's own id for this coupon: 1 to 255 characters, unique among coupons. */
  public NewCoupon externalId(String externalId) {
    Require.text("externalId", externalId, Require.TEXT);
    return new NewCoupon(fields.with(next -> next.externalId = externalId));
  }

  /**
   * Sets the id, such as that of the row in the application's own table of coupons. Choose the ids
   * of all coupons, or of none.
   */
  public NewCoupon id(CouponId id) {
    Require.present("id", id);
    return new NewCoupon(fields.with(next -> next.id = id));
  }

  /** The fixed discount on an order; zero if there is a percentage or no discount. */
  public Money discount() {
    return fields.discount;
  }

  /** The discount and the minimum order. */
  public CouponTerms terms() {
    return new CouponTerms(fields.discount, fields.percent, fields.atMost, fields.minimumOrder);
  }

  /** How many can be issued. */
  public long quantity() {
    return fields.quantity;
  }

  /** Returns the time given to {@link #validFor}, or else {@link #DEFAULT_VALIDITY}. */
  public Duration validity() {
    return fields.validity == null ? DEFAULT_VALIDITY : fields.validity;
  }

  /**
   * Returns whether issued coupons last until the end, instead of for the {@link #validity}: the
   * coupon has an end, and {@link #validFor} was not called.
   */
  public boolean lastsUntilEnd() {
    return fields.validity == null && fields.usableUntil != null;
  }

  /** When issuing begins, or null if at once. */
  public @Nullable Instant issueFrom() {
    return fields.issueFrom;
  }

  /** When issuing ends, or null if never. */
  public @Nullable Instant issueUntil() {
    return fields.issueUntil;
  }

  /** When the coupon can no longer be used, or null if that depends on its issue alone. */
  public @Nullable Instant usableUntil() {
    return fields.usableUntil;
  }

  /** The name, or null. */
  public @Nullable String name() {
    return fields.name;
  }

  /** The external id, or null. */
  public @Nullable String externalId() {
    return fields.externalId;
  }

  /** The id, or null if the engine chooses one. */
  public @Nullable CouponId id() {
    return fields.id;
  }

  @Override
  public String toString() {
    return "NewCoupon[terms=%s, quantity=%s, validity=%s, issueFrom=%s, issueUntil=%s, usableUntil=%s, name=%s, externalId=%s, id=%s]"
        .formatted(
            terms(),
            quantity(),
            lastsUntilEnd() ? null : validity(),
            issueFrom(),
            issueUntil(),
            usableUntil(),
            name(),
            externalId(),
            id());
  }
}
