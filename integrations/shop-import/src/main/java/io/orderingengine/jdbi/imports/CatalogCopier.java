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
 * Copies products and their options. All options stay in memory during an import, because their
 * names are needed to copy the order items, and their sales counts are needed to build the stock
 * history.
 */
final class CatalogCopier {
  /**
   * The reason text of a stock adjustment that records a shortage. The audit looks for this text.
   */
  private static final String SHORTAGE = "shortage";

  private final SourceShopReader shop;
  private final StatusVocabulary.StatusReader statuses;
  private final BatchingRowWriter writer;
  private final ImportIdGenerator ids;
  private final UnsubtractedUnits inStock;
  private final UnsubtractedUnits found;
  private final Map<Long, CopiedOption> options = new TreeMap<>();

  /** The start of the best-seller period, about two months ago. Earlier sales are not counted. */
  private final Instant bestSellerStart = Instant.now().minus(Duration.ofDays(63));

  /** A copied product option and its number of units sold. */
  static final class CopiedOption {
    final ProductOptionRow row;
    long sold;

    /** Whether the stock comes from a column that can still count the units of open orders. */
    boolean mayIncludeOrderedUnits;

    CopiedOption(ProductOptionRow row) {
      this.row = row;
    }
  }

  /**
   * Creates a copier for one pass over the source shop.
   *
   * @param inStock the units that are ordered but still included in the source shop's stock, as
   *     counted by an earlier pass. The copier subtracts them from the stock.
   * @param found receives this pass's count of the units that are ordered but still in stock
   */
  CatalogCopier(
      SourceShopReader shop,
      StatusVocabulary.StatusReader statuses,
      BatchingRowWriter writer,
      ImportIdGenerator ids,
      UnsubtractedUnits inStock,
      UnsubtractedUnits found) {
    this.inStock = inStock;
    this.found = found;
    this.shop = shop;
    this.statuses = statuses;
    this.writer = writer;
    this.ids = ids;
  }

  void run() {
    try (SourceRowCursor products = shop.byId(Table.PRODUCTS);
        SourceRowCursor old = shop.options()) {
      products.takeAll(0, SourceRowCursor.END, ImportProblem.NO_ID);
      while (SourceRowCursor.lowestOwner(products, old) != SourceRowCursor.END) {
        long id = SourceRowCursor.lowestOwner(products, old);
        product(id, shop.owner(id, Table.PRODUCTS, products), old);
      }
    }
  }

  /**
   * Copies a product and its options.
   *
   * @param id the product's id, or 0 for options without a product
   */
  private void product(long id, SourceRow product, SourceRowCursor old) {
    ProductRow row = id > 0 ? addProduct(id, product) : null;
    while (old.has(id)) {
      SourceRow option = old.take();
      if (option.id() == 0 || options.containsKey(option.id())) {
        option.report(option.id() == 0 ? ImportProblem.NO_ID : ImportProblem.ID_TWICE);
        continue;
      }
      if (product.isMissing()) {
        option.report(ImportProblem.PRODUCT_DELETED);
      }
      boolean isForSale = statuses.isForSale(option) && statuses.isForSale(product);
      if (!isForSale) {
        option.report(ImportProblem.NOT_FOR_SALE);
      }
      add(option, row == null ? addProduct(ids.derivedFrom(option.id()), product) : row, isForSale);
    }
  }

  private ProductRow addProduct(long id, SourceRow product) {
    var row =
        new ProductRow(
            id,
            product.textOrEmpty("brand"),
            product.textOrEmpty("name"),
            product.text("external_id"),
            product.time("created_at", "modified_at"),
            product.time("modified_at", "created_at"));
    writer.add(Table.PRODUCTS, row);
    return row;
  }

  private void add(SourceRow option, ProductRow product, boolean isForSale) {
    long price = option.amount("price");
    long stock = stock(option);
    boolean hasPrice = option.has("price");
    if (price < 0 || !hasPrice) {
      option.report(hasPrice ? ImportProblem.PRICE_BELOW_ZERO : ImportProblem.NO_PRICE, "price");
    }
    if (stock < 0 || !option.has("stock")) {
      option.report(
          option.has("stock") ? ImportProblem.STOCK_BELOW_ZERO : ImportProblem.NO_STOCK, "stock");
    }
    long available = stock - inStock.of(option.id());
    if (available < Math.min(0, stock)) {
      option.report(ImportProblem.STOCK_SHORT, "stock");
    }
    Instant modifiedAt = option.time("modified_at", "created_at");
    String value = option.textOrEmpty("option_value");
    var row =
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
            /* perCustomer= */ null,
            /* limitOptionId= */ null,
            /* countedAt= */ available < 0 ? modifiedAt : null,
            /* shortage= */ available < 0 ? Long.valueOf(-available) : null,
            /* countVersion= */ null);
    add(row).mayIncludeOrderedUnits = !option.has("available_stock");
  }

  /** Returns the number of units that are available for sale. */
  private long stock(SourceRow option) {
    if (option.has("available_stock")) {
      return option.count("available_stock");
    }
    if (option.count("reserved_stock") != 0 && inStock.of(option.id()) == 0) {
      option.report(ImportProblem.STOCK_RESERVED, "reserved_stock");
    }
    return option.count("stock");
  }

  private CopiedOption add(ProductOptionRow row) {
    var option = new CopiedOption(row);
    options.put(row.id(), option);
    writer.add(Table.PRODUCT_OPTIONS, row);
    return option;
  }

  /** Returns an order item's product option. A deleted option is recreated as a placeholder. */
  CopiedOption of(SourceRow item) {
    long id = item.id("product_detail_id");
    CopiedOption option = options.get(id);
    if (option != null) {
      return option;
    }
    item.report(ImportProblem.OPTION_DELETED, "product_detail_id");
    return id == 0 ? unknown() : withoutProduct(id, id);
  }

  /** Returns the placeholder option for order items that have no option id. */
  CopiedOption unknown() {
    CopiedOption option = options.get(ids.derivedFrom(0));
    return option == null ? withoutProduct(ids.derivedFrom(0), 0) : option;
  }

  private CopiedOption withoutProduct(long id, long oldId) {
    SourceRow missing = SourceRow.missing(Table.PRODUCTS, shop.findings());
    ProductRow product = addProduct(ids.derivedFrom(oldId), missing);
    return add(
        new ProductOptionRow(
            id,
            product.id(),
            /* optionValue= */ "",
            /* price= */ 0,
            /* stock= */ 0,
            /* onSale= */ false,
            /* externalId= */ null,
            Instant.EPOCH,
            Instant.EPOCH,
            /* itemName= */ null,
            /* perCustomer= */ null,
            /* limitOptionId= */ null,
            /* countedAt= */ null,
            /* shortage= */ null,
            /* countVersion= */ null));
  }

  /**
   * Records an order item's unrefunded units as sold, both for the best-seller ranking and for
   * correcting the imported stock. Must not be called for a cancelled order.
   */
  void addSale(
      SourceOrder order, CopiedOption option, long units, Instant at, Changes.Builder others) {
    found.add(order, option, units);
    if (units > 0 && at.isAfter(bestSellerStart)) {
      String sold = option.row.productId() + ":" + units;
      others.insert(Table.SALES, new SalesRow(ids.next(), sold, SalesRow.periodOf(at)));
    }
  }

  /** Adds an opening stock adjustment for each option: its current stock plus the units sold. */
  void addOpeningStocks() {
    options.values().forEach(this::addStock);
  }

  private void addStock(CopiedOption option) {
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
