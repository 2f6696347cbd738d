package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.sales.SalesLedger;
import io.orderingengine.spi.RowIds;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Validates the catalog's arguments, and passes each call to a command, a job or a reader. */
public final class EngineCatalog implements Catalog {
  private static final int MAX_BEST_SELLERS = 100;
  private static final int MAX_OPTIONS = 1_000;
  private static final Duration SHORTEST_WINDOW = Duration.ofHours(1);

  private final CommandGateway gateway;
  private final ProductReader products;
  private final ProductOptionReader productOptions;
  private final StockReader stock;
  private final BestSellerService bestSellers;
  private final @Nullable String reason;

  public EngineCatalog(CommandGateway gateway, BestSellerService bestSellers) {
    this(gateway, bestSellers, null);
  }

  private EngineCatalog(
      CommandGateway gateway, BestSellerService bestSellers, @Nullable String reason) {
    this.gateway = gateway;
    this.bestSellers = bestSellers;
    this.reason = reason;
    products = new ProductReader(gateway.reader());
    productOptions = new ProductOptionReader(gateway.reader());
    stock = new StockReader(gateway.reader());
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

  public static IdempotentCommand<Product> addCommand(NewProduct product) {
    Require.positive("options", Require.present("product", product).options().size());
    return new AddProduct(product);
  }

  @Override
  public Outcome<Product> rename(ProductId id, String name) {
    String valid = Require.text("name", name, Require.TEXT);
    if (ProductId.TOP_UP.equals(id)) {
      var unused = TopUpProduct.option(gateway);
    }
    return new ProductRenamer(gateway).rename(Require.present("id", id), valid, /* brand= */ null);
  }

  @Override
  public Outcome<Product> changeBrand(ProductId id, String brand) {
    String valid = Require.text("brand", brand, Require.TEXT);
    return new ProductRenamer(gateway).rename(Require.present("id", id), /* name= */ null, valid);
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
    return gateway.run(AddOption.KIND, call -> call.run(lookup));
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

  @Override
  public Outcome<ProductOption> compareAndSetPrice(
      ProductOptionId id, Money expected, Money price) {
    return gateway.run(priceCommand(id, price, Require.present("expected", expected)));
  }

  private static ChangePrice priceCommand(
      ProductOptionId id, Money price, @Nullable Money expected) {
    return new ChangePrice(Require.present("id", id), validPrice(price), expected);
  }

  public static Money validPrice(Money price) {
    Require.notNegative("price", Require.present("price", price).amount());
    return price;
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
    return new AdjustStock(Require.present("id", id), difference(units), null, reason);
  }

  private static long difference(long units) {
    Require.within(-NewProductOption.MAX_STOCK, NewProductOption.MAX_STOCK, "units", units);
    if (units == 0) {
      throw new InvalidArgumentException("units", units, "must not be 0");
    }
    return units;
  }

  /** Like a {@linkplain StockCountRunner#run count}, a withdrawal can race with a cancellation. */
  @Override
  public Outcome<ProductOption> adjustIncoming(ProductOptionId id, long units, String key) {
    var command =
        new KeyedCommand<>(
            new AdjustIncoming(Require.present("id", id), difference(units), reason),
            Require.key(key));
    return gateway.run(
        AdjustIncoming.KIND,
        call -> {
          Outcome<ProductOption> outcome = call.run(command);
          if (units < 0 && outcome.isAccepted() && outcome.orElseThrow().stock() > 0) {
            var unused = call.run(new CoverShortage<>(id, reason, (option, queries) -> option));
          }
          return outcome;
        });
  }

  @Override
  public Map<ProductOptionId, Long> incoming(Collection<ProductOptionId> ids) {
    Require.within(0, MAX_OPTIONS, "ids", Require.present("ids", ids).size());
    return stock.incoming(RowIds.of(ids, id -> Require.present("ids", id).value()));
  }

  @Override
  public Outcome<ProductOption> compareAndSetStock(ProductOptionId id, long expected, long units) {
    Require.notNegative("expected", expected);
    Require.present("id", id);
    Require.within(0, NewProductOption.MAX_STOCK, "units", units);
    return gateway.run(new AdjustStock(id, units, expected, reason));
  }

  @Override
  public Outcome<StockLevel> setStockOnHand(ProductOptionId id, long units) {
    return count(id, "units", units, null, null);
  }

  @Override
  public Outcome<StockLevel> setStockOnHand(ProductOptionId id, long units, Instant countedAt) {
    return count(id, "units", units, null, Require.time("countedAt", countedAt));
  }

  @Override
  public Outcome<StockLevel> setStockLevel(
      ProductOptionId id, long onHand, long incoming, @Nullable Instant countedAt) {
    return count(
        id,
        "onHand",
        onHand,
        incoming,
        countedAt == null ? null : Require.time("countedAt", countedAt));
  }

  private Outcome<StockLevel> count(
      ProductOptionId id,
      String name,
      long onHand,
      @Nullable Long incoming,
      @Nullable Instant countedAt) {
    Require.present("id", id);
    StockCount.requireFigures(name, onHand, incoming);
    return new StockCountRunner(gateway, countedAt, reason).run(id, onHand, incoming);
  }

  @Override
  public Map<String, Outcome<StockLevel>> setStockLevels(
      Collection<StockLine> lines, @Nullable Instant countedAt) {
    Require.present("lines", lines).forEach(line -> Require.present("lines", line));
    Instant time = countedAt == null ? null : Require.time("countedAt", countedAt);
    return new StockFeed(gateway, new StockCountRunner(gateway, time, reason)).run(lines);
  }

  @Override
  public Optional<StockLevel> stockLevel(ProductOptionId id) {
    return stock.level(Require.present("id", id));
  }

  @Override
  public Page<StockEntry> stockHistory(ProductOptionId id, PageRequest request) {
    return stock.history(Require.present("id", id), request);
  }

  @Override
  public Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale) {
    return gateway.run(new SetForSale(Require.present("id", id), forSale));
  }

  @Override
  public Outcome<ProductOption> setForSale(ProductOptionId id, boolean forSale, String key) {
    return gateway.run(new SetForSale(Require.present("id", id), forSale), Require.key(key));
  }

  @Override
  public Optional<Product> find(ProductId id) {
    return products.find(Require.present("id", id));
  }

  @Override
  public Optional<ProductOption> findOption(ProductOptionId id) {
    return productOptions.find(Require.present("id", id));
  }

  @Override
  public Map<ProductOptionId, ProductOption> findOptions(Collection<ProductOptionId> ids) {
    Require.within(0, MAX_OPTIONS, "ids", Require.present("ids", ids).size());
    return productOptions.findAll(ids);
  }

  @Override
  public List<Product> searchByExternalId(String text) {
    return products.searchByExternalId(text);
  }

  @Override
  public Optional<Product> findByExternalId(String externalId) {
    return products.findByExternalId(externalId);
  }

  @Override
  public List<ProductOption> searchOptionsByExternalId(String text) {
    return productOptions.searchByExternalId(text);
  }

  @Override
  public Optional<ProductOption> findOptionByExternalId(String externalId) {
    return productOptions.findByExternalId(externalId);
  }

  @Override
  public Map<String, ProductOption> findOptionsByExternalId(Collection<String> externalIds) {
    Require.within(
        0, MAX_OPTIONS, "externalIds", Require.present("externalIds", externalIds).size());
    return productOptions.findAllByExternalId(externalIds);
  }

  @Override
  public ProductPage search(ProductQuery query) {
    Require.present("query", query);
    return products.search(query).orElseGet(() -> new ProductScan(query).in(this));
  }

  @Override
  public Page<Product> page(PageRequest request) {
    return products.page(request);
  }

  @Override
  public List<BestSeller> bestSellers(Duration window, int limit) {
    Require.within(1, MAX_BEST_SELLERS, "limit", limit);
    Require.present("window", window);
    if (window.compareTo(SHORTEST_WINDOW) < 0 || window.compareTo(SalesLedger.MAX_WINDOW) > 0) {
      throw new InvalidArgumentException(
          "window", window, "must be between 1 hour and 62 days, but was " + window);
    }
    return bestSellers.find(window, null, limit);
  }

  @Override
  public List<BestSeller> bestSellers(Instant from, Instant until, int limit) {
    Require.within(1, MAX_BEST_SELLERS, "limit", limit);
    Instant begin = Require.time("from", from);
    Instant end = Require.time("until", until);
    if (begin.isBefore(gateway.reader().now().minus(SalesLedger.MAX_WINDOW))) {
      throw new InvalidArgumentException(
          "from", from, "must be at most 62 days ago, but was " + from);
    }
    if (!begin.isBefore(end)) {
      throw new InvalidArgumentException(
          "until", until, "must be after " + from + ", but was " + until);
    }
    return bestSellers.find(Duration.between(begin, end), end, limit);
  }
}
