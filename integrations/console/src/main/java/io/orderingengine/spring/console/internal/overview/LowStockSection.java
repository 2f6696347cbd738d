package io.orderingengine.spring.console.internal.overview;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the options for sale that are sold out, then those with few units, and then the best
 * sellers that may sell out within a day.
 *
 * @param lasts how long the stock lasts at least, for the options of the best sellers
 */
record LowStockSection(
    OrderingEngine engine, PageContext context, Map<ProductOptionId, Duration> lasts) {

  private static final int ROWS_PER_KIND = 10;
  private static final int MAX_PRODUCTS = 200;
  private static final Duration SOON = Duration.ofDays(1);

  private record Row(Product product, ProductOption option) {}

  Html html(List<BestSeller> sellers) {
    var html = new LocalizedHtml(context);
    List<Row> soldOut = search(ProductQuery.all().stockAtMost(0).page(1, ROWS_PER_KIND + 1));
    List<Row> low =
        search(
            ProductQuery.all().stockAtLeast(1).stockAtMost(StockFigure.LOW).page(1, MAX_PRODUCTS));
    List<Row> rows =
        Stream.of(soldOut, low, sellingFast(sellers))
            .flatMap(kind -> kind.stream().limit(ROWS_PER_KIND))
            .toList();
    return html.section(
        Message.RUNS_OUT_NEXT,
        html.table(
            List.of(Message.OPTION, Message.STOCK, Message.LASTS_AT_LEAST),
            rows.stream().map(this::cells).toList()),
        Math.max(soldOut.size(), low.size()) > ROWS_PER_KIND
            ? html.link("products?stock=low", Message.MORE)
            : null,
        rows.stream().anyMatch(row -> lasts.containsKey(row.option.id()))
            ? html.hint(Message.LASTS_HINT)
            : null);
  }

  private List<Row> search(ProductQuery query) {
    return engine.catalog().search(query.forSale()).matches().stream()
        .flatMap(match -> match.options().stream().map(option -> new Row(match.product(), option)))
        .sorted(Comparator.comparingLong(row -> row.option.stock()))
        .toList();
  }

  private List<Row> sellingFast(List<BestSeller> sellers) {
    return sellers.stream()
        .map(BestSeller::product)
        .flatMap(product -> product.options().stream().map(option -> new Row(product, option)))
        .filter(row -> row.option.forSale() && row.option.stock() > StockFigure.LOW)
        .filter(row -> duration(row).compareTo(SOON) < 0)
        .sorted(Comparator.comparing(this::duration))
        .toList();
  }

  private Duration duration(Row row) {
    return lasts.getOrDefault(row.option.id(), SOON);
  }

  private List<Object> cells(Row row) {
    ProductOption option = row.option;
    String estimate = lasts.containsKey(option.id()) ? context.describe(duration(row)) : "";
    return List.of(
        Links.to(EntityType.OPTION, option.id().value(), Names.of(row.product, option)),
        option.stock(),
        option.stock() == 0 ? StatusBadge.PROBLEM.of(Message.SOLD_OUT, context) : estimate);
  }
}
