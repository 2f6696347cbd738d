package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.COUNTER;
import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import io.orderingengine.check.Require;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code coupon}.
 *
 * @param discountPrice the discount that every order gets; 0 if it depends on the order
 * @param validityMicros how long an issued coupon can be used, in microseconds. If it equals the
 *     time from {@code createdAt} to {@code usableUntil}, issued coupons last until the end, also
 *     after the end has changed. A fixed validity of that length is stored one microsecond longer,
 *     which the end cuts off; {@link #validity} returns the exact time
 * @param percent the percentage of what the goods cost, or 0
 * @param highestDiscount the highest discount if it depends on the order, or null
 * @param minimumOrder what the goods must cost at least
 * @param usableUntil when all issued coupons expire at the latest, or null
 * @param earlierEnd while the end is being changed, the earliest end that issued coupons may still
 *     have from before; otherwise null
 */
public record CouponRow(
    long id,
    long discountPrice,
    @Column(COUNTER) long quantity,
    @Column(isCorrectable = true) long openingQuantity,
    @Column(isCorrectable = true) long validityMicros,
    @Nullable Instant issueFrom,
    @Column(isCorrectable = true) @Nullable Instant issueUntil,
    @Column(KEY) @Nullable String externalId,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt,
    @Column(isCorrectable = true, wasFixed = true) @Nullable String name,
    long percent,
    @Nullable Long highestDiscount,
    long minimumOrder,
    @Column(STATE) @Nullable Instant usableUntil,
    @Column(STATE) @Nullable Instant earlierEnd)
    implements Row {
  /**
   * A coupon whose end is not being changed.
   *
   * @deprecated Use the canonical constructor, which also takes {@code earlierEnd}.
   */
  @Deprecated
  public CouponRow(
      long id,
      long discountPrice,
      long quantity,
      long openingQuantity,
      long validityMicros,
      @Nullable Instant issueFrom,
      @Nullable Instant issueUntil,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String name,
      long percent,
      @Nullable Long highestDiscount,
      long minimumOrder,
      @Nullable Instant usableUntil) {
    this(
        id,
        discountPrice,
        quantity,
        openingQuantity,
        validityMicros,
        issueFrom,
        issueUntil,
        externalId,
        createdAt,
        modifiedAt,
        name,
        percent,
        highestDiscount,
        minimumOrder,
        usableUntil,
        null);
  }

  /**
   * A coupon with a fixed discount, and without a name or an end.
   *
   * @deprecated Use the canonical constructor, which takes all components.
   */
  @Deprecated
  public CouponRow(
      long id,
      long discountPrice,
      long quantity,
      long openingQuantity,
      long validityMicros,
      @Nullable Instant issueFrom,
      @Nullable Instant issueUntil,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        discountPrice,
        quantity,
        openingQuantity,
        validityMicros,
        issueFrom,
        issueUntil,
        externalId,
        createdAt,
        modifiedAt,
        null,
        0,
        null,
        0,
        null);
  }

  /** The row with the coupons added to the quantity. */
  public CouponRow plus(long coupons, Instant at) {
    return with(Math.addExact(quantity, coupons), openingQuantity, at);
  }

  /** The row with more coupons to issue, or fewer. */
  public CouponRow extended(long coupons, Instant at) {
    return with(Math.addExact(quantity, coupons), Math.addExact(openingQuantity, coupons), at);
  }

  private CouponRow with(long left, long opening, Instant at) {
    return with(left, opening, validityMicros, issueUntil, name, usableUntil, earlierEnd, at);
  }

  /** The row with another name. */
  public CouponRow renamed(String next, Instant at) {
    return with(
        quantity, openingQuantity, validityMicros, issueUntil, next, usableUntil, earlierEnd, at);
  }

  /**
   * The row of a coupon that is neither issued nor used from now on.
   *
   * @deprecated Use {@link #ending}.
   */
  @Deprecated
  public CouponRow stopped(Instant at) {
    return ending(at, at);
  }

  /** Returns how long an issued coupon can be used, unless the coupon ends earlier. */
  public Duration validity() {
    boolean isPadded = usableUntil != null && validityMicros - 1 == microsUntil(usableUntil);
    return Duration.of(isPadded ? validityMicros - 1 : validityMicros, ChronoUnit.MICROS);
  }

  /**
   * Returns the row with another validity.
   *
   * @param validity a fixed time, or null if issued coupons last until the end
   */
  public CouponRow validFor(@Nullable Duration validity) {
    long micros = validityMicros(validity, usableUntil);
    return with(
        quantity, openingQuantity, micros, issueUntil, name, usableUntil, earlierEnd, modifiedAt);
  }

  private long validityMicros(@Nullable Duration validity, @Nullable Instant end) {
    if (validity == null) {
      return microsUntil(end == null || end.isBefore(createdAt) ? Require.LAST : end);
    }
    long micros = TimeUnit.MICROSECONDS.convert(validity);
    return end != null && micros == microsUntil(end) ? micros + 1 : micros;
  }

  /** Avoids {@code ChronoUnit.MICROS.between}, which overflows after 292 years. */
  private long microsUntil(Instant time) {
    return TimeUnit.MICROSECONDS.convert(Duration.between(createdAt, time));
  }

  /**
   * The row with another end, which the issued coupons do not have yet. What lasted until the old
   * one lasts until the new one: the issuing, and issued coupons without a fixed validity.
   */
  public CouponRow ending(Instant end, Instant at) {
    Instant old = usableUntil;
    boolean isIssuedToTheEnd =
        issueUntil == null || (old != null && !issueUntil.isBefore(old)) || issueUntil.isAfter(end);
    boolean isValidToTheEnd = old != null && validityMicros == microsUntil(old);
    return with(
        quantity,
        openingQuantity,
        validityMicros(isValidToTheEnd ? null : validity(), end),
        isIssuedToTheEnd ? end : issueUntil,
        name,
        end,
        before(end, old, earlierEnd),
        at);
  }

  /** A microsecond before the earliest, so that no two changes look alike while one goes on. */
  private static Instant before(Instant end, @Nullable Instant... others) {
    Instant first = end;
    for (Instant other : others) {
      first = other != null && other.isBefore(first) ? other : first;
    }
    return first.minus(1, ChronoUnit.MICROS);
  }

  /** The row once all issued coupons have its end. */
  public CouponRow ended() {
    return with(
        quantity, openingQuantity, validityMicros, issueUntil, name, usableUntil, null, modifiedAt);
  }

  private CouponRow with(
      long left,
      long opening,
      long validity,
      @Nullable Instant issued,
      @Nullable String named,
      @Nullable Instant usable,
      @Nullable Instant earlier,
      Instant at) {
    return new CouponRow(
        id,
        discountPrice,
        left,
        opening,
        validity,
        issueFrom,
        issued,
        externalId,
        createdAt,
        Table.later(modifiedAt, at),
        named,
        percent,
        highestDiscount,
        minimumOrder,
        usable,
        earlier);
  }
}
