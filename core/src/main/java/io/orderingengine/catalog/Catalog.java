package io.orderingengine.catalog;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The products of the shop, their options, prices and stocks. Thread-safe.
 *
 * <p>A method with an idempotency key may also be rejected with {@link KeyReused}, which is checked
 * first.
 */
public interface Catalog {
  /**
   * Adds a product with its options.
   *
   * <p>Rejections: {@link ExternalIdTaken}.
   *
   * @throws InvalidArgumentException if the product has no options
   */
  Outcome<Product> add(NewProduct product);

  /** {@link #add(NewProduct)} under an idempotency key. */
  Outcome<Product> add(NewProduct product, String key);

  /**
   * Renames a product. Existing orders keep the name under which it was ordered.
   *
   * <p>Rejections: {@link ProductNotFound}.
   *
   * @param name 1 to 255 characters
   */
  Outcome<Product> rename(ProductId id, String name);

  /** Changes the brand of a product, like {@link #rename}. */
  Outcome<Product> changeBrand(ProductId id, String brand);

  /**
   * Changes the text that distinguishes an option. Existing orders keep the name under which it was
   * ordered.
   *
   * <p>Rejections: {@link ProductOptionNotFound}.
   *
   * @param value 1 to 255 characters
   */
  Outcome<ProductOption> renameOption(ProductOptionId id, String value);

  /** Adds an option to a product. Rejections: {@link ProductNotFound}, {@link ExternalIdTaken}. */
  Outcome<ProductOption> addOption(ProductId productId, NewProductOption option);

  /** {@link #addOption(ProductId, NewProductOption)} under an idempotency key. */
  Outcome<ProductOption> addOption(ProductId productId, NewProductOption option, String key);

  /**
   * Sets the price of one unit. Existing orders keep the price at which they were placed.
   *
   * <p>Rejections: {@link ProductOptionNotFound}.
   *
   * @param price zero or more
   */
  Outcome<ProductOption> changePrice(ProductOptionId id, Money price);

  /**
   * {@link #changePrice(ProductOptionId, Money)} under an idempotency key.
   *
   * @deprecated Setting a price is idempotent. Use {@link #compareAndSetPrice} if a late retry must
   *     not overwrite a newer price.
   */
  @Deprecated
  Outcome<ProductOption> changePrice(ProductOptionId id, Money price, String key);

  /**
   * Sets the price of one unit if the option still has the price that the caller saw.
   *
   * <p>Rejections: {@link ProductOptionNotFound}, {@link PriceChanged}.
   *
   * @param price zero or more
   */
  default Outcome<ProductOption> compareAndSetPrice(
      ProductOptionId id, Money expected, Money price) {
    throw new UnsupportedOperationException("this catalog has no conditional commands");
  }

  /**
   * Adds units to the stock, or removes some. Added units first cover a {@linkplain
   * StockLevel#shortage shortage}.
   *
   * <p>Rejections: {@link ProductOptionNotFound}, {@link OutOfStock} if the stock would fall below
   * zero, {@link StockOutOfRange} if it would exceed {@link NewProductOption#MAX_STOCK}.
   *
   * @param units the difference: positive to add, negative to remove, not zero
   */
  Outcome<ProductOption> adjustStock(ProductOptionId id, long units);

  /** {@link #adjustStock(ProductOptionId, long)} under an idempotency key. */
  Outcome<ProductOption> adjustStock(ProductOptionId id, long units, String key);

  /**
   * Sets the units on the shelf, including those that unshipped orders have reserved. The rest can
   * be sold. It is safe while orders are placed and cancelled, and if two callers set the same
   * count at once. The shop must record its shipments, because units count as reserved until then.
   *
   * <p>If orders have reserved more units than were counted, nothing can be sold, and the result
   * has a {@linkplain StockLevel#shortage shortage}. Units that arrive, or that cancelled and
   * expired orders give back, cover the shortage before they go on sale.
   *
   * <p>Rejections: {@link ProductOptionNotFound}.
   *
   * @param units 0 to {@link NewProductOption#MAX_STOCK}
   */
  default Outcome<StockLevel> setStockOnHand(ProductOptionId id, long units) {
    throw new UnsupportedOperationException("this catalog cannot count reserved units");
  }

  /** Returns an option's units on hand, and how many of them are reserved and available. */
  default Optional<StockLevel> stockLevel(ProductOptionId id) {
    throw new UnsupportedOperationException("this catalog cannot count reserved units");
  }

  /**
   * Sets the units that can be sold, if the option still has the {@linkplain ProductOption#stock
   * stock} that the caller saw. An order that is placed during the call is subtracted from the new
   * stock. A stock above zero ends a {@linkplain StockLevel#shortage shortage}.
   *
   * <p>Rejections: {@link ProductOptionNotFound}, {@link StockChanged}.
   *
   * @param units 0 to {@link NewProductOption#MAX_STOCK}
   */
  default Outcome<ProductOption> compareAndSetStock(ProductOptionId id, long expected, long units) {
    throw new UnsupportedOperationException("this catalog has no conditional commands");
  }

  /**
   * Sets the units that can be sold, which excludes those in unshipped orders. Orders that are
   * placed at the same time are subtracted from the new stock. If two callers set the same count at
   * once, the difference is added only once.
   *
   * <p>Rejections: {@link ProductOptionNotFound}.
   *
   * @param units 0 to {@link NewProductOption#MAX_STOCK}
   * @deprecated Use {@link #setStockOnHand} for a count of the shelf, or {@link
   *     #compareAndSetStock} to correct a stock that was shown.
   */
  @Deprecated
  Outcome<ProductOption> setStock(ProductOptionId id, long units);

  /**
   * {@link #setStock(ProductOptionId, long)} under an idempotency key.
   *
   * @deprecated Use {@link #setStockOnHand} or {@link #compareAndSetStock}.
   */
  @Deprecated
  Outcome<ProductOption> setStock(ProductOptionId id, long units, String key);

  /**
   * The same catalog, whose changes of stocks keep this reason in their history, such as {@code
   * broken in the warehouse}.
   *
   * @param reason 1 to 255 characters
   */
  Catalog withReason(String reason);

  /**
   * One page of the history of a stock: orders, returns, and changes by hand. Empty for an unknown
   * option.
   */
  Page<StockEntry> stockHistory(ProductOptionId id, PageRequest request);

  /** Puts an option on sale, or takes it off sale. Rejections: {@link ProductOptionNotFound}. */
  Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale);

  /**
   * {@link #setForSale(ProductOptionId, boolean)} under an idempotency key.
   *
   * @deprecated Use {@link #setForSale(ProductOptionId, boolean)}, which is idempotent.
   */
  @Deprecated
  Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale, String key);

  /**
   * Limits how many units of these options, such as all sizes of a shoe, each customer can buy
   * together, in all orders. Cancelled, expired and refunded units do not count. It replaces the
   * limits that the options had.
   *
   * <p>What a customer bought before counts if the same options had a limit at that time; otherwise
   * it may not count. If an option is to join or leave others that share a limit, call this again
   * for all of them.
   *
   * <p>Rejections: {@link ProductOptionNotFound}.
   *
   * @param options 1 to 1,000 options, of any products
   * @param units at least 1
   */
  Outcome<List<ProductOption>> limitPerCustomer(Collection<ProductOptionId> options, long units);

  /** Lifts the limits for each customer. Rejections: {@link ProductOptionNotFound}. */
  Outcome<List<ProductOption>> liftLimit(Collection<ProductOptionId> options);

  /** The product with this id. */
  Optional<Product> find(ProductId id);

  /** The option with this id. */
  Optional<ProductOption> findOption(ProductOptionId id);

  /**
   * Returns the options with these ids, in the order of the ids, with one query. Unknown ids are
   * left out.
   *
   * @param ids at most 1,000
   */
  default Map<ProductOptionId, ProductOption> findOptions(Collection<ProductOptionId> ids) {
    throw new UnsupportedOperationException("this catalog finds only one option at a time");
  }

  /** The product with this external id. */
  Optional<Product> findByExternalId(String externalId);

  /** The option with this external id. */
  Optional<ProductOption> findOptionByExternalId(String externalId);

  /** One page of all products, ordered by creation time. */
  Page<Product> page(PageRequest request);

  /**
   * Returns the products with the most units ordered, best first. Cancelled, expired and refunded
   * units do not count. The result is at most a minute old.
   *
   * @param window how far to look back, 1 hour to 62 days; the start is rounded down to a full hour
   * @param limit the maximum number of products, 1 to 100
   * @throws IllegalStateException if the engine was built without {@link
   *     io.orderingengine.OrderingEngineBuilder#bestSellers}
   */
  List<BestSeller> bestSellers(Duration window, int limit);

  /**
   * Returns the products with the most units ordered in a period, such as a day or last month, best
   * first. Periods can begin at any quarter of an hour, so days in India and Nepal are exact too.
   *
   * @param from the start, at most 62 days ago; rounded down to a quarter of an hour
   * @param until the end, after the start; rounded up to a quarter of an hour
   * @param limit the maximum number of products, 1 to 100
   * @see #bestSellers(Duration, int)
   */
  List<BestSeller> bestSellers(Instant from, Instant until, int limit);
}
