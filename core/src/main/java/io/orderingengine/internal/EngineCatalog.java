package io.orderingengine.internal;

import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.command.Command;
import io.orderingengine.internal.command.CommandLookup;
import io.orderingengine.internal.command.KeyedCommand;
import io.orderingengine.internal.command.catalog.AddOption;
import io.orderingengine.internal.command.catalog.AddProduct;
import io.orderingengine.internal.command.catalog.AdjustStock;
import io.orderingengine.internal.command.catalog.ChangeOptionExternalId;
import io.orderingengine.internal.command.catalog.ChangePrice;
import io.orderingengine.internal.command.catalog.ChangeProductExternalId;
import io.orderingengine.internal.command.catalog.RenameOption;
import io.orderingengine.internal.command.catalog.RenameProduct;
import io.orderingengine.internal.command.catalog.SetForSale;
import io.orderingengine.internal.command.catalog.SetPurchaseLimit;
import io.orderingengine.internal.execution.Deadline;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.job.BestSellerService;
import io.orderingengine.internal.job.StockCountRunner;
import io.orderingengine.internal.rows.RowConverter;
import io.orderingengine.internal.rows.StockEditor;
import io.orderingengine.internal.sales.SalesLedger;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.ProductSearchRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

public final class EngineCatalog implements Catalog {
  private static final int MAX_BEST_SELLERS = 100;
  private static final int MAX_OPTIONS = 1_000;
  private static final Duration SHORTEST_WINDOW = Duration.ofHours(1);

  private final CommandGateway gateway;
  private final @Nullable BestSellerService bestSellers;
  private final @Nullable String reason;

  public EngineCatalog(CommandGateway gateway, @Nullable BestSellerService bestSellers) {
    this(gateway, bestSellers, null);
  }

  private EngineCatalog(
      CommandGateway gateway, @Nullable BestSellerService bestSellers, @Nullable String reason) {
    this.gateway = gateway;
    this.bestSellers = bestSellers;
    this.reason = reason;
  }

  @Override
  public Catalog withReason(String reason) {
    return new EngineCatalog(gateway, bestSellers, Require.text("reason", reason, Require.TEXT));
  }

  @Override
  public Outcome<Product> add(NewProduct product) {
    return gateway.run(addCommand(product));
  }

  @Override
  public Outcome<Product> add(NewProduct product, String key) {
    return gateway.run(addCommand(product), Require.key(key));
  }

  private static AddProduct addCommand(NewProduct product) {
    Require.positive("options", Require.present("product", product).options().size());
    return new AddProduct(product);
  }

  @Override
  public Outcome<Product> rename(ProductId id, String name) {
    return changeNameOrBrand(id, Require.text("name", name, Require.TEXT), null);
  }

  @Override
  public Outcome<Product> changeBrand(ProductId id, String brand) {
    return changeNameOrBrand(id, null, Require.text("brand", brand, Require.TEXT));
  }

  /**
   * Changes a product's name or brand. If an option is added concurrently, it might copy the old
   * name, so the change is then applied a second time. Options that are added later get the new
   * name.
   */
  private Outcome<Product> changeNameOrBrand(
      ProductId id, @Nullable String name, @Nullable String brand) {
    Require.present("id", id);
    Deadline deadline = gateway.deadline();
    Function<StoreQueries, Optional<ProductRows>> product =
        queries -> Optional.ofNullable(queries.product(id.value()));
    ProductRows known = gateway.read(product, deadline).orElse(null);
    if (known == null) {
      return Outcome.rejected(new ProductNotFound(id));
    }
    Outcome<Product> renamed = gateway.run(new RenameProduct(known, name, brand), deadline);
    if (renamed.orElseThrow().options().size() == known.options().size()) {
      return renamed;
    }
    ProductRows complete = gateway.readLatest(product, deadline).orElseThrow();
    return gateway.run(new RenameProduct(complete, name, brand), deadline);
  }

  @Override
  public Outcome<ProductOption> addOption(ProductId productId, NewProductOption option) {
    return addOption(productId, option, command -> command);
  }

  @Override
  public Outcome<ProductOption> addOption(
      ProductId productId, NewProductOption option, String key) {
    Require.key(key);
    return addOption(productId, option, command -> new KeyedCommand<>(command, key));
  }

  private Outcome<ProductOption> addOption(
      ProductId productId,
      NewProductOption option,
      Function<AddOption, Command<ProductOption>> wrap) {
    Require.present("productId", productId);
    Require.present("option", option);
    CommandLookup<ProductOption> lookup =
        queries -> wrap.apply(AddOption.lookUp(productId, option, queries));
    return gateway.run(lookup);
  }

  @Override
  public Outcome<ProductOption> renameOption(ProductOptionId id, String value) {
    Require.present("id", id);
    return gateway.run(new RenameOption(id, Require.text("value", value, Require.TEXT)));
  }

  @Override
  public Outcome<Product> changeExternalId(ProductId id, @Nullable String externalId) {
    Require.present("id", id);
    return gateway.changeExternalId(new ChangeProductExternalId(id.value(), externalId));
  }

  @Override
  public Outcome<ProductOption> changeOptionExternalId(
      ProductOptionId id, @Nullable String externalId) {
    Require.present("id", id);
    return gateway.changeExternalId(new ChangeOptionExternalId(id.value(), externalId));
  }

  @Override
  public Outcome<List<ProductOption>> limitPerCustomer(
      Collection<ProductOptionId> options, long units) {
    Require.within(1, NewProductOption.MAX_STOCK, "units", units);
    return gateway.run(new SetPurchaseLimit(sorted(options), units));
  }

  @Override
  public Outcome<List<ProductOption>> liftLimit(Collection<ProductOptionId> options) {
    return gateway.run(new SetPurchaseLimit(sorted(options), null));
  }

  private static List<ProductOptionId> sorted(Collection<ProductOptionId> options) {
    Require.within(1, MAX_OPTIONS, "options", Require.present("options", options).size());
    return options.stream()
        .map(id -> Require.present("options", id))
        .distinct()
        .sorted(Comparator.comparingLong(ProductOptionId::value))
        .toList();
  }

  @Override
  public Outcome<ProductOption> changePrice(ProductOptionId id, Money price) {
    return gateway.run(priceCommand(id, price, null));
  }

  @Deprecated
  @Override
  public Outcome<ProductOption> changePrice(ProductOptionId id, Money price, String key) {
    return gateway.run(priceCommand(id, price, null), Require.key(key));
  }

  @Override
  public Outcome<ProductOption> compareAndSetPrice(
      ProductOptionId id, Money expected, Money price) {
    return gateway.run(priceCommand(id, price, Require.present("expected", expected)));
  }

  private static ChangePrice priceCommand(
      ProductOptionId id, Money price, @Nullable Money expected) {
    Require.present("id", id);
    Require.notNegative("price", Require.present("price", price).amount());
    return new ChangePrice(id, price, expected);
  }

  @Override
  public Outcome<ProductOption> adjustStock(ProductOptionId id, long units) {
    return gateway.run(adjustStockCommand(id, units));
  }

  @Override
  public Outcome<ProductOption> adjustStock(ProductOptionId id, long units, String key) {
    return gateway.run(adjustStockCommand(id, units), Require.key(key));
  }

  private AdjustStock adjustStockCommand(ProductOptionId id, long units) {
    Require.present("id", id);
    Require.within(-NewProductOption.MAX_STOCK, NewProductOption.MAX_STOCK, "units", units);
    if (units == 0) {
      throw new InvalidArgumentException("units", units, "must not be 0");
    }
    return new AdjustStock(id, units, false, null, reason);
  }

  @Deprecated
  @Override
  public Outcome<ProductOption> setStock(ProductOptionId id, long units) {
    return gateway.run(setStockCommand(id, units, null));
  }

  @Deprecated
  @Override
  public Outcome<ProductOption> setStock(ProductOptionId id, long units, String key) {
    return gateway.run(setStockCommand(id, units, null), Require.key(key));
  }

  @Override
  public Outcome<ProductOption> compareAndSetStock(ProductOptionId id, long expected, long units) {
    return gateway.run(setStockCommand(id, units, Require.notNegative("expected", expected)));
  }

  @Override
  public Outcome<StockLevel> setStockOnHand(ProductOptionId id, long units) {
    return new StockCountRunner(gateway, reason).count(id, units, null);
  }

  @Override
  public Outcome<StockLevel> setStockOnHand(ProductOptionId id, long units, Instant countedAt) {
    return new StockCountRunner(gateway, reason)
        .count(id, units, Require.time("countedAt", countedAt));
  }

  @Override
  public Optional<StockLevel> stockLevel(ProductOptionId id) {
    Require.present("id", id);
    return gateway.find(queries -> queries.stock(id.value()), StockEditor::level);
  }

  private AdjustStock setStockCommand(ProductOptionId id, long units, @Nullable Long expected) {
    Require.present("id", id);
    Require.within(0, NewProductOption.MAX_STOCK, "units", units);
    return new AdjustStock(id, units, true, expected, reason);
  }

  @Override
  public Page<StockEntry> stockHistory(ProductOptionId id, PageRequest request) {
    Require.present("id", id);
    return gateway.pageOf(
        request,
        (queries, keyset) ->
            keyset.page(
                Stream.concat(
                    queries.stockAdjustments(id.value(), keyset).stream(),
                    queries.orderItems(id.value(), keyset).stream())),
        CommandGateway::position,
        rows ->
            rows.stream()
                .filter(row -> !StockEditor.isOnlyWriteOff(row))
                .map(EngineCatalog::stockEntry)
                .toList());
  }

  private static StockEntry stockEntry(Row row) {
    return row instanceof OrderItemRow item
        ? RowConverter.stockEntry(item)
        : RowConverter.stockEntry((StockAdjustmentRow) row);
  }

  @Override
  public Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale) {
    return gateway.run(new SetForSale(Require.present("id", id), forSale));
  }

  @Deprecated
  @Override
  public Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale, String key) {
    return gateway.run(new SetForSale(Require.present("id", id), forSale), Require.key(key));
  }

  @Override
  public Optional<Product> find(ProductId id) {
    Require.present("id", id);
    return gateway.find(queries -> queries.product(id.value()), RowConverter::product);
  }

  @Override
  public Optional<ProductOption> findOption(ProductOptionId id) {
    Require.present("id", id);
    return gateway.find(
        queries -> queries.find(Table.PRODUCT_OPTIONS, id.value()), RowConverter::productOption);
  }

  @Override
  public Map<ProductOptionId, ProductOption> findOptions(Collection<ProductOptionId> ids) {
    Require.within(0, MAX_OPTIONS, "ids", Require.present("ids", ids).size());
    RowIds wanted = RowIds.of(ids, id -> Require.present("ids", id).value());
    Map<ProductOptionId, ProductOption> found = new LinkedHashMap<>();
    Map<Long, ProductOptionRow> rows =
        gateway.read(queries -> queries.find(Table.PRODUCT_OPTIONS, wanted)).stream()
            .collect(Collectors.toMap(ProductOptionRow::id, Function.identity()));
    for (ProductOptionId id : ids) {
      ProductOptionRow row = rows.get(id.value());
      if (row != null) {
        found.put(id, RowConverter.productOption(row));
      }
    }
    return Collections.unmodifiableMap(found);
  }

  @Override
  public List<Product> searchByExternalId(String text) {
    return gateway
        .searchByExternalId(Table.PRODUCTS, text)
        .flatMap(row -> find(ProductId.of(row.id())).stream())
        .toList();
  }

  @Override
  public Optional<Product> findByExternalId(String externalId) {
    Optional<ProductRow> row = gateway.findByExternalId(Table.PRODUCTS, externalId, found -> found);
    // The external id can change between the two queries.
    return row.flatMap(found -> find(ProductId.of(found.id())))
        .filter(product -> Objects.equals(product.externalId(), row.orElseThrow().externalId()));
  }

  @Override
  public List<ProductOption> searchOptionsByExternalId(String text) {
    return gateway
        .searchByExternalId(Table.PRODUCT_OPTIONS, text)
        .map(RowConverter::productOption)
        .toList();
  }

  @Override
  public Optional<ProductOption> findOptionByExternalId(String externalId) {
    return gateway.findByExternalId(Table.PRODUCT_OPTIONS, externalId, RowConverter::productOption);
  }

  @Override
  public Map<String, ProductOption> findOptionsByExternalId(Collection<String> externalIds) {
    Require.within(
        0, MAX_OPTIONS, "externalIds", Require.present("externalIds", externalIds).size());
    Map<String, UniqueKey<ProductOptionRow>> keys = new LinkedHashMap<>();
    for (String id : externalIds) {
      keys.put(id, Table.PRODUCT_OPTIONS.key(Require.text("externalIds", id, Require.TEXT)));
    }
    if (keys.isEmpty()) {
      return Map.of();
    }
    RowKeys.Builder wanted = RowKeys.builder();
    keys.values().forEach(wanted::row);
    Rows rows = gateway.readRows(wanted.build());
    Map<String, ProductOption> found = new LinkedHashMap<>();
    keys.forEach(
        (id, key) ->
            Optional.ofNullable(rows.find(key))
                .ifPresent(row -> found.put(id, RowConverter.productOption(row))));
    return Collections.unmodifiableMap(found);
  }

  @Override
  public ProductPage search(ProductQuery query) {
    Require.present("query", query);
    return gateway
        .find(queries -> queries.searchProducts(query), rows -> productPage(query, rows))
        .orElseGet(() -> Catalog.super.search(query));
  }

  private static ProductPage productPage(ProductQuery query, ProductSearchRows rows) {
    List<ProductMatch> matches =
        rows.page().stream()
            .flatMap(product -> query.match(RowConverter.product(product)).stream())
            .toList();
    return new ProductPage(matches, query.pageNumber(), query.pageSize(), rows.total());
  }

  @Override
  public Page<Product> page(PageRequest request) {
    return gateway.page(
        request,
        StoreQueries::products,
        rows -> CommandGateway.position(rows.product()),
        RowConverter::product);
  }

  @Override
  public List<BestSeller> bestSellers(Duration window, int limit) {
    Require.within(1, MAX_BEST_SELLERS, "limit", limit);
    Require.present("window", window);
    if (window.compareTo(SHORTEST_WINDOW) < 0 || window.compareTo(SalesLedger.MAX_WINDOW) > 0) {
      throw new InvalidArgumentException(
          "window", window, "must be between 1 hour and 62 days, but was " + window);
    }
    return bestSellers().find(window, null, limit);
  }

  @Override
  public List<BestSeller> bestSellers(Instant from, Instant until, int limit) {
    Require.within(1, MAX_BEST_SELLERS, "limit", limit);
    Instant begin = Require.time("from", from);
    Instant end = Require.time("until", until);
    if (begin.isBefore(gateway.now().minus(SalesLedger.MAX_WINDOW))) {
      throw new InvalidArgumentException(
          "from", from, "must be at most 62 days ago, but was " + from);
    }
    if (!begin.isBefore(end)) {
      throw new InvalidArgumentException(
          "until", until, "must be after " + from + ", but was " + until);
    }
    return bestSellers().find(Duration.between(begin, end), end, limit);
  }

  private BestSellerService bestSellers() {
    if (bestSellers == null) {
      throw new IllegalStateException(
          "best sellers are disabled: build the engine with bestSellers(true)");
    }
    return bestSellers;
  }
}
