package io.orderingengine.spring.console.internal.catalog;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists the products by name, with a search by name, brand, option or SKU. */
public record ProductsPage(OrderingEngine engine, PageReadLimiter reads) implements ConsolePage {
  private static final int PAGE_SIZE = 50;
  private static final int MAX_PAGES = 1_000_000;
  private static final List<Message> COLUMNS =
      List.of(Message.PRODUCT, Message.STATUS, Message.PRICE, Message.OPTIONS, Message.STOCK);

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> list(context), PageReadLimiter.SCAN_TIMEOUT, context);
  }

  /** Returns the query for a search text. A text of only separators matches nothing. */
  public static ProductQuery containing(String text) {
    ProductQuery query = ProductQuery.all().containing(text);
    return query.words().isEmpty() && !text.isBlank() ? query.among(List.of()) : query;
  }

  private Html list(PageContext context) {
    var html = new LocalizedHtml(context);
    String stock = context.parameter("stock");
    ProductQuery query = containing(context.parameter("name")).sortedBy(ProductSort.NAME);
    query = stock.equals("low") ? query.forSale().stockAtMost(StockFigure.LOW) : query;
    int number = (int) Math.min(MAX_PAGES, Math.max(0, context.number("start")) / PAGE_SIZE + 1);
    ProductPage page = engine.catalog().search(query.page(number, PAGE_SIZE));
    String next =
        Addresses.of(
            "products", context.parameters("name", "stock"), "start", "" + number * PAGE_SIZE);
    Map<String, Message> stocks =
        new TreeMap<>(Map.of("", Message.ALL, "low", Message.RUNS_OUT_NEXT));
    return html.section(
        Message.PRODUCTS,
        html.filter(
            "products",
            html.field("name", Message.PRODUCT_SEARCH, ""),
            html.dropDown("stock", Message.STOCK, stocks, stock)),
        table(page, stock.equals("low"), html),
        number < page.pageCount() ? html.link(next, Message.MORE) : null);
  }

  /**
   * Has a column of incoming units if a product has any. The list of low stock names the options,
   * because a product's total stock hides them.
   */
  private Html table(ProductPage page, boolean isLow, LocalizedHtml html) {
    Map<ProductOptionId, Long> incoming =
        new BatchReads(engine)
            .incoming(
                page.products().stream()
                    .flatMap(product -> product.options().stream())
                    .map(ProductOption::id)
                    .toList());
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (var match : page.matches()) {
      List<@Nullable Object> cells = row(match.product(), incoming, html.context());
      if (isLow) {
        cells.add(
            Html.tag(
                "span",
                Map.of("class", "links"),
                match.options().stream().map(ProductsPage::unitsLeft).toList()));
      }
      rows.add(cells);
    }
    List<Message> columns = new ArrayList<>(COLUMNS);
    columns.addAll(incoming.isEmpty() ? List.of() : List.of(Message.INCOMING));
    columns.addAll(isLow ? List.of(Message.RUNS_OUT_NEXT) : List.of());
    return html.table(columns, rows);
  }

  private static Html unitsLeft(ProductOption option) {
    String name = option.value().isEmpty() ? "" : option.value() + ": ";
    return Links.to(EntityType.OPTION, option.id().value(), name + option.stock());
  }

  private static List<@Nullable Object> row(
      Product product, Map<ProductOptionId, Long> incoming, PageContext context) {
    List<ProductOption> options = product.options();
    List<@Nullable Object> cells = new ArrayList<>();
    cells.add(Links.to(product));
    cells.add(status(options.stream().filter(ProductOption::forSale).toList(), incoming, context));
    cells.add(
        prices(options.stream().map(ProductOption::price).distinct().sorted().toList(), context));
    cells.add(options.size());
    cells.add(StockFigure.total(options));
    if (!incoming.isEmpty()) {
      long units = options.stream().mapToLong(each -> incoming.getOrDefault(each.id(), 0L)).sum();
      cells.add(units == 0 ? null : units);
    }
    return cells;
  }

  private static Html status(
      List<ProductOption> forSale, Map<ProductOptionId, Long> incoming, PageContext context) {
    if (forSale.isEmpty()) {
      return StatusBadge.CLOSED.of(Message.OFF_SALE, context);
    }
    if (forSale.stream().allMatch(option -> option.stock() == 0)) {
      return StatusBadge.PROBLEM.of(Message.SOLD_OUT, context);
    }
    return forSale.stream()
            .allMatch(option -> option.stock() <= incoming.getOrDefault(option.id(), 0L))
        ? StatusBadge.NOTICE.of(Message.ONLY_INCOMING, context)
        : StatusBadge.GOOD.of(Message.FOR_SALE, context);
  }

  /** Returns the price if all options cost the same, and otherwise the price range. */
  private static @Nullable Object prices(List<Money> ascending, PageContext context) {
    return ascending.size() < 2
        ? ascending.stream().findFirst().orElse(null)
        : context.format(ascending.get(0))
            + " – "
            + context.format(ascending.get(ascending.size() - 1));
  }
}
