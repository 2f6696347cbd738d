package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows a period's best products as a chart, and as a table that adds up to the totals. */
record ProductSalesReport(OrderingEngine engine, ReportPeriod period, PageContext context)
    implements OptionalSection {
  private static final int BEST = 10;
  private static final int PAGE_SIZE = 50;

  private record Row(Object label, SalesFigures figures, @Nullable Html options) {
    Row(Object label, SalesFigures figures) {
      this(label, figures, null);
    }
  }

  /** Returns nothing if the period has no sales and no refunds. */
  @Override
  public Html section() {
    ProductSales sales = read();
    if (sales.products().isEmpty() && sales.total().equals(SalesFigures.ZERO)) {
      return Html.NOTHING;
    }
    var html = new LocalizedHtml(context);
    List<Row> best = products(sales, 0, BEST);
    return html.section(
        Message.SALES_BY_PRODUCT,
        chart(best.stream().filter(row -> row.figures().gross().isPositive()).toList()),
        table(withRest(best, 0, sales), sales.total(), html),
        Html.note("links", html.link(address("from", 0), Message.ALL_PRODUCTS)),
        html.hint(Message.PRODUCT_SALES_HINT),
        export(html));
  }

  @Override
  public Html notice(@Nullable Throwable failure) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.SALES_BY_PRODUCT,
        Html.note("notice", context.translate(Message.PRODUCT_SALES_MISSING)),
        failure == null ? null : Html.note("problem", context.describe(failure)),
        export(html));
  }

  private static Html export(LocalizedHtml html) {
    return Html.note("links", html.export(ProductSalesExport.FILE, Message.EXPORT_PRODUCT_SALES));
  }

  private ProductSales read() {
    return engine.reports().salesByProduct(period.first(), period.last(), context.zone());
  }

  /** Renders a page of all products, or the options of one. */
  Html page() {
    var html = new LocalizedHtml(context);
    ProductSales sales = read();
    long from = Math.max(0, context.number("from"));
    return html.section(
        Message.SALES_BY_PRODUCT,
        Html.note(
            "links",
            tag(
                "a",
                Map.of("href", Addresses.of("reports", period.parameters())),
                period.first(),
                " – ",
                period.last())),
        context.parameter("product").isEmpty()
            ? Arrays.asList(
                table(withRest(products(sales, from, PAGE_SIZE), from, sales), sales.total(), html),
                sales.products().size() - from > PAGE_SIZE
                    ? html.link(address("from", from + PAGE_SIZE), Message.MORE)
                    : null)
            : options(sales, html));
  }

  private List<Html> options(ProductSales sales, LocalizedHtml html) {
    Product product = context.require(engine.catalog().find(ProductId.of(context.id("product"))));
    List<Row> rows = new ArrayList<>();
    for (ProductOption option : product.options()) {
      Html link = Links.to(EntityType.OPTION, option.id().value(), Names.of(product, option));
      rows.add(new Row(link, sales.options().getOrDefault(option.id(), SalesFigures.ZERO)));
    }
    return List.of(
        table(rows, sales.products().getOrDefault(product.id(), SalesFigures.ZERO), html));
  }

  private String address(String name, long value) {
    return Addresses.of(Addresses.PRODUCT_SALES, period.parameters(), name, "" + value);
  }

  private List<Row> products(ProductSales sales, long from, int count) {
    List<ProductId> ids = sales.products().keySet().stream().skip(from).limit(count).toList();
    Map<ProductId, Product> products =
        engine.catalog().search(ProductQuery.all().among(ids).page(1, count)).products().stream()
            .collect(Collectors.toMap(Product::id, product -> product));
    return ids.stream().map(id -> row(id, products.get(id), sales)).toList();
  }

  private Row row(ProductId id, @Nullable Product product, ProductSales sales) {
    return new Row(
        product == null ? Links.to(id.value()) : Links.to(product),
        sales.products().getOrDefault(id, SalesFigures.ZERO),
        product == null || product.options().size() == 1
            ? null
            : new LocalizedHtml(context).link(address("product", id.value()), Message.BY_OPTION));
  }

  private @Nullable Html chart(List<Row> rows) {
    return rows.isEmpty()
        ? null
        : tag(
            "figure",
            Map.of("class", "ranking"),
            tag("figcaption", context.translate(Message.BEST_PRODUCTS)),
            rows.stream().map(row -> bar(row, rows.get(0).figures().gross())).toList());
  }

  private List<Html> bar(Row row, Money highest) {
    Money revenue = row.figures().gross();
    int percent = (int) Math.ceil(100.0 * revenue.amount() / highest.amount());
    return List.of(
        tag("span", row.label()),
        tag(
            "svg",
            Map.of("aria-hidden", true),
            tag("rect", Map.of("width", percent + "%", "height", "100%"))),
        tag("span", Map.of("class", "number"), context.format(revenue)));
  }

  /** Appends the rows that make the products add up to the total. */
  private static List<Row> withRest(List<Row> shown, long from, ProductSales sales) {
    Collection<SalesFigures> all = sales.products().values();
    SalesFigures others =
        Stream.concat(all.stream().limit(from), all.stream().skip(from + shown.size()))
            .reduce(SalesFigures.ZERO, SalesFigures::plus);
    return Stream.concat(
            shown.stream(),
            Stream.of(
                    new Row(Message.OTHER_PRODUCTS, others),
                    new Row(Message.FEES, sales.fees()),
                    new Row(Message.UNALLOCATED, sales.unallocated()))
                .filter(row -> !row.figures().equals(SalesFigures.ZERO)))
        .toList();
  }

  private Html table(List<Row> shown, SalesFigures total, LocalizedHtml html) {
    var columns = new SalesColumns(engine.reports().hasTaxRates());
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Row row : shown) {
      Object label =
          row.options() == null ? row.label() : tag("span", row.label(), " · ", row.options());
      rows.add(columns.row(List.of(label), row.figures()));
    }
    rows.add(columns.row(List.of(tag("b", context.translate(Message.ALL))), total));
    return tag(
        "div",
        Map.of("class", "products"),
        Html.wide(html.table(columns.titles(List.of(Message.PRODUCT)), rows)));
  }
}
