package io.orderingengine.catalog;

import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.SearchText;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The conditions, order and page of a {@link Catalog#search}. Immutable: each configuration method
 * returns a modified copy, and replaces any earlier setting of the same kind.
 *
 * <pre>{@code
 * ProductQuery cheapestMugs =
 *     ProductQuery.all().containing("mug").forSale().sortedBy(ProductSort.LOWEST_PRICE);
 * }</pre>
 *
 * <p>A product matches if <em>one and the same option</em> meets all conditions. So {@code
 * forSale().priceAtMost(ten)} does not find a product whose only cheap option is off sale.
 * Likewise, a word that occurs only in an option's value or SKU selects only that option, which
 * must meet the other conditions. A range whose minimum exceeds its maximum matches nothing.
 */
public final class ProductQuery {
  private static final int MAX_IDS = 10_000;
  private static final int MAX_PAGE_NUMBER = 1_000_000;
  private static final int MAX_PAGE_SIZE = 200;

  private final Fields fields;

  private ProductQuery(Fields fields) {
    this.fields = fields;
  }

  private static final class Fields extends CopyOnWriteFields<Fields> {
    List<String> words = List.of();
    @Nullable String brand;
    @Nullable List<ProductId> ids;
    boolean isOnlyForSale;
    @Nullable Money minPrice;
    @Nullable Money maxPrice;
    @Nullable Long minStock;
    @Nullable Long maxStock;
    ProductSort sort = ProductSort.NEWEST;
    int pageNumber = 1;
    int pageSize = 20;
  }

  /** Returns a query for the 20 newest of all products, including those that are off sale. */
  public static ProductQuery all() {
    return new ProductQuery(new Fields());
  }

  /**
   * Requires each word of the text to occur in the product's name, its brand, the option's value or
   * the option's external id (SKU). Spaces and commas separate words. Words can be in any order,
   * and can be part of a longer word. The comparison {@linkplain SearchText#foldName ignores case
   * and accents}. It does not normalize half-width katakana, ligatures, {@code ²}, {@code ½},
   * {@code ue} for {@code ü}, or a zero-width character inside a name. No character is a wildcard.
   *
   * @param text any text. Only its first 255 characters count, of these the first 16 different
   *     words, and of each word the first 64 characters. A text without words sets no condition.
   */
  public ProductQuery containing(String text) {
    List<String> words = SearchWords.of(text);
    return new ProductQuery(fields.with(next -> next.words = words));
  }

  /** Selects the products with exactly this brand, in the same case. */
  public ProductQuery ofBrand(String brand) {
    Require.text("brand", brand, Require.TEXT);
    return new ProductQuery(fields.with(next -> next.brand = brand));
  }

  /**
   * Selects the products with these ids, such as those in one of the application's categories.
   *
   * @param ids at most 10,000; an empty collection matches nothing
   */
  public ProductQuery among(Collection<ProductId> ids) {
    Require.within(0, MAX_IDS, "ids", Require.present("ids", ids).size());
    List<ProductId> sorted =
        ids.stream()
            .map(id -> Require.present("ids", id))
            .distinct()
            .sorted(Comparator.comparingLong(ProductId::value))
            .toList();
    return new ProductQuery(fields.with(next -> next.ids = sorted));
  }

  /** Selects the options that are for sale, even if they are sold out. */
  public ProductQuery forSale() {
    return new ProductQuery(fields.with(next -> next.isOnlyForSale = true));
  }

  /** Selects the options that cost this price or more. The price must not be negative. */
  public ProductQuery priceAtLeast(Money price) {
    Require.notNegative("price", Require.present("price", price).amount());
    return new ProductQuery(fields.with(next -> next.minPrice = price));
  }

  /** Selects the options that cost this price or less. The price must not be negative. */
  public ProductQuery priceAtMost(Money price) {
    Require.notNegative("price", Require.present("price", price).amount());
    return new ProductQuery(fields.with(next -> next.maxPrice = price));
  }

  /**
   * Selects the options with at least this many units for sale, including incoming ones. Pass 1 for
   * "can be ordered".
   */
  public ProductQuery stockAtLeast(long units) {
    Require.notNegative("units", units);
    return new ProductQuery(fields.with(next -> next.minStock = units));
  }

  /** Selects the options with at most this many units available. Pass 0 for "sold out". */
  public ProductQuery stockAtMost(long units) {
    Require.notNegative("units", units);
    return new ProductQuery(fields.with(next -> next.maxStock = units));
  }

  /** Sets the order of the products. The default is {@link ProductSort#NEWEST}. */
  public ProductQuery sortedBy(ProductSort sort) {
    Require.present("sort", sort);
    return new ProductQuery(fields.with(next -> next.sort = sort));
  }

  /**
   * Selects a page. The default is the first page of 20 products.
   *
   * @param number 1 to 1,000,000
   * @param size the number of products per page, 1 to 200
   */
  public ProductQuery page(int number, int size) {
    Require.within(1, MAX_PAGE_NUMBER, "number", number);
    Require.within(1, MAX_PAGE_SIZE, "size", size);
    return new ProductQuery(
        fields.with(
            next -> {
              next.pageNumber = number;
              next.pageSize = size;
            }));
  }

  /** Returns the words to find, after {@link SearchText#foldName}. */
  public List<String> words() {
    return fields.words;
  }

  /** Returns the brand, or null for any. */
  public @Nullable String brand() {
    return fields.brand;
  }

  /** Returns the distinct product ids in ascending order, or null for any. */
  public @Nullable List<ProductId> ids() {
    return fields.ids;
  }

  /** Returns whether an option must be for sale. */
  public boolean isOnlyForSale() {
    return fields.isOnlyForSale;
  }

  /** Returns the minimum price, inclusive, or null. */
  public @Nullable Money minPrice() {
    return fields.minPrice;
  }

  /** Returns the maximum price, inclusive, or null. */
  public @Nullable Money maxPrice() {
    return fields.maxPrice;
  }

  /** Returns the minimum stock, inclusive, or null. */
  public @Nullable Long minStock() {
    return fields.minStock;
  }

  /** Returns the maximum stock, inclusive, or null. */
  public @Nullable Long maxStock() {
    return fields.maxStock;
  }

  /** Returns the order of the products. */
  public ProductSort sort() {
    return fields.sort;
  }

  /** Returns the page number, counted from 1. */
  public int pageNumber() {
    return fields.pageNumber;
  }

  /** Returns the number of products per page. */
  public int pageSize() {
    return fields.pageSize;
  }

  /** Applies the conditions to one product. Returns empty if none of its options matches. */
  public Optional<ProductMatch> match(Product product) {
    if (!hasBrandAndId(Require.present("product", product))) {
      return Optional.empty();
    }
    List<String> missing = missing(fields.words, product.name() + " " + product.brand());
    List<ProductOption> options =
        product.options().stream()
            .filter(option -> option.forSale() || !fields.isOnlyForSale)
            .filter(option -> isWithin(option.price(), fields.minPrice, fields.maxPrice))
            .filter(option -> isWithin(option.stock(), fields.minStock, fields.maxStock))
            .filter(
                option -> missing(missing(missing, option.value()), option.externalId()).isEmpty())
            .toList();
    return options.isEmpty() ? Optional.empty() : Optional.of(new ProductMatch(product, options));
  }

  private boolean hasBrandAndId(Product product) {
    Comparator<ProductId> byValue = Comparator.comparingLong(ProductId::value);
    return !product.id().equals(ProductId.TOP_UP)
        && (fields.brand == null || fields.brand.equals(product.brand()))
        && (fields.ids == null || Collections.binarySearch(fields.ids, product.id(), byValue) >= 0);
  }

  /** Returns the words that the text does not contain. */
  private static List<String> missing(List<String> words, @Nullable String text) {
    if (words.isEmpty() || text == null) {
      return words;
    }
    String folded = SearchText.foldName(text);
    return words.stream().filter(word -> !folded.contains(word)).toList();
  }

  private static <T extends Comparable<T>> boolean isWithin(
      T value, @Nullable T min, @Nullable T max) {
    return (min == null || value.compareTo(min) >= 0) && (max == null || value.compareTo(max) <= 0);
  }

  @Override
  public String toString() {
    return ("ProductQuery[words=%s, brand=%s, ids=%s, isOnlyForSale=%s, minPrice=%s, maxPrice=%s,"
            + " minStock=%s, maxStock=%s, sort=%s, pageNumber=%s, pageSize=%s]")
        .formatted(components().toArray());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProductQuery that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(
        words(),
        brand(),
        ids(),
        isOnlyForSale(),
        minPrice(),
        maxPrice(),
        minStock(),
        maxStock(),
        sort(),
        pageNumber(),
        pageSize());
  }
}
