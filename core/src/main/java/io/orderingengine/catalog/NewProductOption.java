package io.orderingengine.catalog;

import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes an option to add to a product. Immutable. */
public final class NewProductOption {
  /**
   * The maximum stock, 10<sup>15</sup> units. Concurrent stock changes can raise the stock slightly
   * above this maximum.
   */
  public static final long MAX_STOCK = 1_000_000_000_000_000L;

  /**
   * The stock of an option that never sells out, such as a download or a service. It is an ordinary
   * stock that sales reduce, so test for it with {@link #isUnlimited}. It equals {@link
   * #MAX_STOCK}, so {@link Catalog#adjustStock} cannot raise the stock above it.
   */
  public static final long UNLIMITED = MAX_STOCK;

  private final Fields fields;

  private NewProductOption(Fields fields) {
    this.fields = fields;
  }

  private static final class Fields extends CopyOnWriteFields<Fields> {
    final String value;
    final Money price;
    final long stock;
    @Nullable String externalId;
    @Nullable Long perCustomer;
    @Nullable ProductOptionId id;
    boolean forSale = true;

    Fields(String value, Money price, long stock) {
      this.value = value;
      this.price = price;
      this.stock = stock;
    }
  }

  /**
   * Creates an option.
   *
   * @param value the text that distinguishes the option, such as {@code red, 43}: 1 to 255
   *     characters, not necessarily unique
   * @param price the price of one unit, zero or more
   * @param stock the initial stock, 0 to {@link #MAX_STOCK}; see {@link #UNLIMITED}
   */
  public static NewProductOption of(String value, Money price, long stock) {
    return checked(Require.text("value", value, Require.TEXT), price, stock);
  }

  /**
   * Creates the single option of a product that has no variants. The option's value is empty, so
   * orders show only the product name.
   *
   * @param price the price of one unit, zero or more
   * @param stock the initial stock, 0 to {@link #MAX_STOCK}; see {@link #UNLIMITED}
   */
  public static NewProductOption only(Money price, long stock) {
    return checked("", price, stock);
  }

  /**
   * Returns whether a stock counts as {@link #UNLIMITED}, also after sales and returns. That is the
   * case from half of that number upward.
   *
   * @param stock an option's available units, or its units on hand
   */
  public static boolean isUnlimited(long stock) {
    return stock >= UNLIMITED / 2;
  }

  private static NewProductOption checked(String value, Money price, long stock) {
    Require.notNegative("price", Require.present("price", price).amount());
    Require.within(0, MAX_STOCK, "stock", stock);
    return new NewProductOption(new Fields(value, price, stock));
  }

  /**
   * Sets the application's own id for this option, such as its SKU: 1 to 255 characters, unique
   * among options.
   */
  public NewProductOption externalId(String externalId) {
    Require.text("externalId", externalId, Require.TEXT);
    return new NewProductOption(fields.with(next -> next.externalId = externalId));
  }

  /**
   * Assigns the option's id instead of letting the engine generate it. For example, use the primary
   * key from the application's own option table. Assign ids to all options or to none.
   */
  public NewProductOption id(ProductOptionId id) {
    Require.present("id", id);
    return new NewProductOption(fields.with(next -> next.id = id));
  }

  /**
   * Sets how many units each customer can buy across all orders. Cancelled, expired and refunded
   * units do not count.
   *
   * @param units at least 1
   */
  public NewProductOption perCustomer(long units) {
    long most = Require.within(1, MAX_STOCK, "perCustomer", units);
    return new NewProductOption(fields.with(next -> next.perCustomer = most));
  }

  /**
   * Sets whether customers can order the option at once, which is the default. Otherwise it stays
   * off sale until you call {@link Catalog#setForSale(ProductOptionId, boolean)}.
   */
  public NewProductOption forSale(boolean forSale) {
    return new NewProductOption(fields.with(next -> next.forSale = forSale));
  }

  /** Returns the text that distinguishes the option, such as {@code red, 43}. */
  public String value() {
    return fields.value;
  }

  /** Returns the unit price. */
  public Money price() {
    return fields.price;
  }

  /** Returns the initial stock. */
  public long stock() {
    return fields.stock;
  }

  /** Returns the external id, or null if none is set. */
  public @Nullable String externalId() {
    return fields.externalId;
  }

  /** Returns the id, or null if the engine generates it. */
  public @Nullable ProductOptionId id() {
    return fields.id;
  }

  /** Returns how many units each customer can buy, or null if there is no limit. */
  public @Nullable Long perCustomer() {
    return fields.perCustomer;
  }

  /** Returns whether the option starts on sale. */
  public boolean forSale() {
    return fields.forSale;
  }

  @Override
  public String toString() {
    return "NewProductOption[value=%s, price=%s, stock=%s, externalId=%s, perCustomer=%s, id=%s%s]"
        .formatted(
            value(),
            price(),
            stock(),
            externalId(),
            perCustomer(),
            id(),
            forSale() ? "" : ", off sale");
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewProductOption that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(
        fields.value,
        fields.price,
        fields.stock,
        fields.externalId,
        fields.perCustomer,
        fields.id,
        fields.forSale);
  }
}
