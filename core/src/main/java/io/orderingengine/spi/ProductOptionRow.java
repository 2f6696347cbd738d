package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.COUNTER;
import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code product_details}.
 *
 * @param onSale whether it can be ordered
 * @param itemName the brand, name and option, which orders remember; null if nobody has set it
 * @param perCustomer how many units each customer can buy, or null if there is no limit
 * @param onLimitedSale always false: {@code onSale} says it, with and without a limit
 * @param onSharedSale always false
 * @param limitOptionId the option that stands for all that share the limit, or null
 * @param countedAt when the stock was last set to what was counted, or null. It guards a count, so
 *     that two at once do not both add the difference
 * @param shortage the units in unshipped orders that the last count did not find, or null for none.
 *     Units that come back or arrive cover it before they can be sold
 */
public record ProductOptionRow(
    long id,
    long productId,
    @Column(isCorrectable = true) String optionValue,
    @Column(STATE) long price,
    @Column(COUNTER) long stock,
    @Column(STATE) boolean onSale,
    @Column(KEY) @Nullable String externalId,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt,
    @Column(STATE) @Nullable String itemName,
    @Column(isCorrectable = true, wasFixed = true) @Nullable Long perCustomer,
    @Column(value = STATE, isRetired = true) boolean onLimitedSale,
    @Column(value = STATE, isRetired = true) boolean onSharedSale,
    @Column(STATE) @Nullable Long limitOptionId,
    @Column(STATE) @Nullable Instant countedAt,
    @Column(STATE) @Nullable Long shortage)
    implements Row {
  /** Is on sale if any of the three says so, as earlier versions wrote it. */
  public ProductOptionRow {
    onSale |= onLimitedSale || onSharedSale;
    onLimitedSale = false;
    onSharedSale = false;
  }

  /**
   * An option without a shortage.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public ProductOptionRow(
      long id,
      long productId,
      String optionValue,
      long price,
      long stock,
      boolean onSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String itemName,
      @Nullable Long perCustomer,
      boolean onLimitedSale,
      boolean onSharedSale,
      @Nullable Long limitOptionId,
      @Nullable Instant countedAt) {
    this(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        modifiedAt,
        itemName,
        perCustomer,
        onLimitedSale,
        onSharedSale,
        limitOptionId,
        countedAt,
        null);
  }

  /**
   * An option whose stock was never counted.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public ProductOptionRow(
      long id,
      long productId,
      String optionValue,
      long price,
      long stock,
      boolean onSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String itemName,
      @Nullable Long perCustomer,
      boolean onLimitedSale,
      boolean onSharedSale,
      @Nullable Long limitOptionId) {
    this(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        modifiedAt,
        itemName,
        perCustomer,
        onLimitedSale,
        onSharedSale,
        limitOptionId,
        null);
  }

  /**
   * An option that shares no limit with others.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public ProductOptionRow(
      long id,
      long productId,
      String optionValue,
      long price,
      long stock,
      boolean onSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable String itemName,
      @Nullable Long perCustomer,
      boolean onLimitedSale) {
    this(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        modifiedAt,
        itemName,
        perCustomer,
        onLimitedSale,
        false,
        null);
  }

  /**
   * An option without a limit and without a name for orders.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public ProductOptionRow(
      long id,
      long productId,
      String optionValue,
      long price,
      long stock,
      boolean onSale,
      @Nullable String externalId,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        modifiedAt,
        null,
        null,
        false);
  }

  /**
   * Returns false.
   *
   * @deprecated Use {@link #onSale}.
   */
  @Deprecated
  @Override
  public boolean onLimitedSale() {
    return onLimitedSale;
  }

  /**
   * Returns false.
   *
   * @deprecated Use {@link #onSale}.
   */
  @Deprecated
  @Override
  public boolean onSharedSale() {
    return onSharedSale;
  }

  /**
   * Returns {@link #onSale}.
   *
   * @deprecated Use {@link #onSale}.
   */
  @Deprecated
  public boolean isForSale() {
    return onSale;
  }

  /** The option whose {@code customer_limit} rows count its units, or null without a limit. */
  public @Nullable Long limitCounterId() {
    if (perCustomer == null) {
      return null;
    }
    return limitOptionId == null ? (Long) id : limitOptionId;
  }

  /** The row with the units added to the stock. */
  public ProductOptionRow plus(long units, Instant at) {
    return with(optionValue, price, Math.addExact(stock, units), itemName, countedAt, at);
  }

  /** The row with a new time of its count, which is always later than the one before. */
  public ProductOptionRow counted(Instant at) {
    Instant last = countedAt == null ? Instant.MIN : countedAt;
    Instant next = at.isAfter(last) ? at : last.plus(1, ChronoUnit.MICROS);
    return with(optionValue, price, stock, itemName, next, at);
  }

  /** Returns the row with another shortage, which may be zero. */
  public ProductOptionRow withShortage(long units) {
    return new ProductOptionRow(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        modifiedAt,
        itemName,
        perCustomer,
        false,
        false,
        limitOptionId,
        countedAt,
        units == 0 ? null : (Long) units);
  }

  /** The row with another price. */
  public ProductOptionRow withPrice(long next, Instant at) {
    return with(optionValue, next, stock, itemName, countedAt, at);
  }

  /** The row with another name for orders to remember. */
  public ProductOptionRow withItemName(@Nullable String next, Instant at) {
    return with(optionValue, price, stock, next, countedAt, at);
  }

  /** The row with another text, and the name that orders remember with it. */
  public ProductOptionRow withValue(String next, String nextName, Instant at) {
    return with(next, price, stock, nextName, countedAt, at);
  }

  private ProductOptionRow with(
      String optionValue,
      long price,
      long stock,
      @Nullable String itemName,
      @Nullable Instant countedAt,
      Instant at) {
    return new ProductOptionRow(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        Table.later(modifiedAt, at),
        itemName,
        perCustomer,
        false,
        false,
        limitOptionId,
        countedAt,
        shortage);
  }

  /** The row on sale, or not. */
  public ProductOptionRow withOnSale(boolean next, Instant at) {
    return sold(next, perCustomer, limitOptionId, at);
  }

  /**
   * The row with another limit for each customer, or none.
   *
   * @param option the option that stands for all that share the limit, or null
   */
  public ProductOptionRow withLimit(@Nullable Long units, @Nullable Long option, Instant at) {
    return sold(onSale, units, option, at);
  }

  private ProductOptionRow sold(
      boolean onSale, @Nullable Long perCustomer, @Nullable Long limitOptionId, Instant at) {
    return new ProductOptionRow(
        id,
        productId,
        optionValue,
        price,
        stock,
        onSale,
        externalId,
        createdAt,
        Table.later(modifiedAt, at),
        itemName,
        perCustomer,
        false,
        false,
        limitOptionId,
        countedAt,
        shortage);
  }
}
