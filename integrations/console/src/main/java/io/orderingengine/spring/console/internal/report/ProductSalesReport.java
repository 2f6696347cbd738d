package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows a period's best products as a chart, and as a table that adds up to the totals. */
record ProductSalesReport(OrderingEngine engine, ReportPeriod period, PageContext context)
    implements OptionalSection {
  private static final int BEST = 10;

  private record Row(Object label, SalesFigures figures) {}

  /** Returns nothing if the period has no sales and no refunds. */
  @Override
  public Html section() {
    ProductSales sales =
        engine.reports().salesByProduct(period.first(), period.last(), context.zone());
    if (sales.products().isEmpty() && sales.total().equals(SalesFigures.ZERO)) {
      return Html.NOTHING;
    }
    var html = new LocalizedHtml(context);
    List<Row> best = best(sales);
    return html.section(
        Message.SALES_BY_PRODUCT,
        chart(best.stream().filter(row -> row.figures().gross().isPositive()).toList()),
        table(best, sales, html),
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

  private List<Row> best(ProductSales sales) {
    List<ProductId> ids = sales.products().keySet().stream().limit(BEST).toList();
    Map<ProductId, Html> links =
        engine.catalog().search(ProductQuery.all().among(ids).page(1, BEST)).products().stream()
            .collect(Collectors.toMap(Product::id, Links::to));
    return sales.products().entrySet().stream()
        .limit(BEST)
        .map(
            each ->
                new Row(
                    links.getOrDefault(each.getKey(), Links.to(each.getKey().value())),
                    each.getValue()))
        .toList();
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

  private Html table(List<Row> best, ProductSales sales, LocalizedHtml html) {
    SalesFigures others =
        sales.products().values().stream().skip(BEST).reduce(SalesFigures.ZERO, SalesFigures::plus);
    List<Row> rows = new ArrayList<>(best);
    Stream.of(
            new Row(Message.OTHER_PRODUCTS, others),
            new Row(Message.FEES, sales.fees()),
            new Row(Message.UNALLOCATED, sales.unallocated()))
        .filter(row -> !row.figures().equals(SalesFigures.ZERO))
        .forEach(rows::add);
    rows.add(new Row(tag("b", context.translate(Message.ALL)), sales.total()));
    var columns = new SalesColumns(engine.reports().hasTaxRates());
    return tag(
        "div",
        Map.of("class", "products"),
        Html.wide(
            html.table(
                columns.titles(List.of(Message.PRODUCT)),
                rows.stream()
                    .map(row -> columns.row(List.of(row.label()), row.figures()))
                    .toList())));
  }
}
