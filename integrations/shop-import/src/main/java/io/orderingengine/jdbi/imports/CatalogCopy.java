package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Copies products with their options. All options stay in memory during an import, because order
 * items need their names, and the stock history needs the number of units sold.
 */
final class CatalogCopy {
  /** The reason by which the audit recognizes a shortage in the stock history. */
  private static final String SHORTAGE = "shortage";

  private final OldShop shop;
  private final Vocabulary.Reader words;
  private final RowWriter writer;
  private final NewIds ids;
  private final OpenUnits inStock;
  private final OpenUnits found;
  private final Map<Long, Option> options = new TreeMap<>();

  /** The start of the period that counts for best sellers, about two months ago. */
  private final Instant recent = Instant.now().minus(Duration.ofDays(63));

  /** An option, and the number of its units that were sold. */
  static final class Option {
    final ProductOptionRow row;
    long sold;

    Option(ProductOptionRow row) {
      this.row = row;
    }
  }

  /**
   * @param inStock the units to subtract from the stock, which an earlier pass has found
   * @param found receives the units of this pass
   */
  CatalogCopy(
      OldShop shop,
      Vocabulary.Reader words,
      RowWriter writer,
      NewIds ids,
      OpenUnits inStock,
      OpenUnits found) {
    this.inStock = inStock;
    this.found = found;
    this.shop = shop;
    this.words = words;
    this.writer = writer;
    this.ids = ids;
  }

  void run() {
    try (RowCursor products = shop.byId(Table.PRODUCTS);
        RowCursor old = shop.options()) {
      products.of(0, RowCursor.END, Problem.NO_ID);
      while (RowCursor.first(products, old) != RowCursor.END) {
        long id = RowCursor.first(products, old);
        product(id, shop.owner(id, Table.PRODUCTS, products), old);
      }
    }
  }

  /**
   * @param id 0 for options without a product
   */
  private void product(long id, OldRow product, RowCursor old) {
    ProductRow row = id > 0 ? addProduct(id, product) : null;
    while (old.has(id)) {
      OldRow option = old.take();
      if (option.id() == 0 || options.containsKey(option.id())) {
        option.report(option.id() == 0 ? Problem.NO_ID : Problem.ID_TWICE);
        continue;
      }
      if (product.isMissing()) {
        option.report(Problem.PRODUCT_DELETED);
      }
      boolean isForSale = words.isForSale(option) && words.isForSale(product);
      if (!isForSale) {
        option.report(Problem.NOT_FOR_SALE);
      }
      add(option, row == null ? addProduct(ids.beside(option.id()), product) : row, isForSale);
    }
  }

  private ProductRow addProduct(long id, OldRow product) {
    var row =
        new ProductRow(
            id,
            product.name("brand"),
            product.name("name"),
            product.text("external_id"),
            product.time("created_at", "modified_at"),
            product.time("modified_at", "created_at"));
    writer.add(Table.PRODUCTS, row);
    return row;
  }

  private void add(OldRow option, ProductRow product, boolean isForSale) {
    long price = option.amount("price");
    long stock = stock(option);
    boolean hasPrice = option.has("price");
    if (price < 0 || !hasPrice) {
      option.report(hasPrice ? Problem.PRICE_BELOW_ZERO : Problem.NO_PRICE, "price");
    }
    if (stock < 0 || !option.has("stock")) {
      option.report(option.has("stock") ? Problem.STOCK_BELOW_ZERO : Problem.NO_STOCK, "stock");
    }
    long available = Math.max(0, stock) - inStock.of(option.id());
    if (available < 0) {
      option.report(Problem.STOCK_SHORT, "stock");
    }
    Instant modifiedAt = option.time("modified_at", "created_at");
    String value = option.name("option_value");
    add(
        new ProductOptionRow(
            option.id(),
            product.id(),
            value,
            Math.max(0, price),
            Math.max(0, available),
            isForSale && hasPrice && price >= 0,
            option.text("external_id"),
            option.time("created_at", "modified_at"),
            modifiedAt,
            product.itemName(value),
            null,
            false,
            false,
            null,
            /* countedAt= */ available < 0 ? modifiedAt : null,
            /* shortage= */ available < 0 ? Long.valueOf(-available) : null,
            /* countVersion= */ null));
  }

  /** Returns the number of units that are available for sale. */
  private long stock(OldRow option) {
    if (option.has("available_stock")) {
      return option.count("available_stock");
    }
    if (option.count("reserved_stock") != 0 && inStock.of(option.id()) == 0) {
      option.report(Problem.STOCK_RESERVED, "reserved_stock");
    }
    return option.count("stock");
  }

  private Option add(ProductOptionRow row) {
    var option = new Option(row);
    options.put(row.id(), option);
    writer.add(Table.PRODUCT_OPTIONS, row);
    return option;
  }

  /** Returns an item's option. A deleted option is recreated for the orders that refer to it. */
  Option of(OldRow item) {
    long id = item.id("product_detail_id");
    Option option = options.get(id);
    if (option != null) {
      return option;
    }
    item.report(Problem.OPTION_DELETED, "product_detail_id");
    return id == 0 ? unknown() : withoutProduct(id, id);
  }

  /** Returns the placeholder option for items that name no option. */
  Option unknown() {
    Option option = options.get(ids.beside(0));
    return option == null ? withoutProduct(ids.beside(0), 0) : option;
  }

  private Option withoutProduct(long id, long oldId) {
    OldRow missing = OldRow.missing(Table.PRODUCTS, shop.findings());
    ProductRow product = addProduct(ids.beside(oldId), missing);
    return add(
        new ProductOptionRow(
            id,
            product.id(),
            "",
            0,
            0,
            false,
            null,
            Instant.EPOCH,
            Instant.EPOCH,
            null,
            null,
            false,
            false,
            null,
            null,
            null,
            /* countVersion= */ null));
  }

  /** Counts the unrefunded units of a live order's item, also for the best sellers. */
  void addSale(OldOrder order, Option option, long units, Instant at, Changes.Builder others) {
    found.add(order, option.row.id(), units);
    if (units > 0 && at.isAfter(recent)) {
      String sold = option.row.productId() + ":" + units;
      others.insert(Table.SALES, new SalesRow(ids.next(), sold, SalesRow.periodOf(at)));
    }
  }

  /** Adds an opening stock adjustment for each option: its current stock plus the units sold. */
  void addStocks() {
    options.values().forEach(this::addStock);
  }

  private void addStock(Option option) {
    ProductOptionRow row = option.row;
    long shortage = Objects.requireNonNullElse(row.shortage(), 0L);
    Changes.Builder others = Changes.builder();
    if (shortage > 0) {
      others.insert(Table.STOCK_ADJUSTMENTS, adjustment(ids.next(), row, shortage, SHORTAGE));
    }
    StockAdjustmentRow opening =
        adjustment(row.id(), row, row.stock() - shortage + option.sold, null);
    writer.add(Table.STOCK_ADJUSTMENTS, opening, others.build(), 0);
  }

  private static StockAdjustmentRow adjustment(
      long id, ProductOptionRow option, long units, @Nullable String reason) {
    return new StockAdjustmentRow(
        id,
        option.id(),
        units,
        option.createdAt(),
        /* orderId= */ null,
        reason,
        /* shelfUnits= */ null);
  }
}
