package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Shows the best sellers, and the options that will run out of stock next.
 *
 * <p>The engine counts sales per product, not per option. An option cannot sell faster than its
 * product, so the product's sales rate gives a lower bound on how long the option's stock lasts.
 */
record SalesSection(
    OrderingEngine engine, PageContext context, RecentOrderAnalyzer.OrderTrends latest) {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int MAX_PRODUCTS = 100;
  private static final int MAX_ROWS = 10;
  private static final int MAX_SOLD_OUT = 3;

  /**
   * An estimate of when an option will run out of stock.
   *
   * @param unitsOfProduct the units of the whole product (all options) sold in the last 24 hours
   * @param lasts how long the stock lasts in the worst case. The estimate assumes that all of the
   *     product's sales go to this option. It uses the highest of the sales rates during the last
   *     day, the last hour and the last few minutes.
   */
  private record StockOutEstimate(
      Product product, ProductOption option, long unitsOfProduct, Duration lasts) {
    static StockOutEstimate of(BestSeller seller, ProductOption option, double latestUnitsPerHour) {
      double unitsPerHour = Math.max((double) seller.units() / DAY.toHours(), latestUnitsPerHour);
      var lasts = Duration.ofSeconds((long) (option.stock() / unitsPerHour * HOUR.toSeconds()));
      return new StockOutEstimate(seller.product(), option, seller.units(), lasts);
    }
  }

  /** Reads the best sellers, and renders the section. */
  Html html() {
    List<BestSeller> lastDay;
    Map<ProductId, Long> lastHour;
    try {
      lastDay = engine.catalog().bestSellers(DAY, MAX_PRODUCTS);
      lastHour =
          engine.catalog().bestSellers(HOUR, MAX_PRODUCTS).stream()
              .collect(Collectors.toMap(each -> each.product().id(), BestSeller::units));
    } catch (IllegalStateException notCounted) {
      return Html.note("hint", context.translate(Message.TURN_ON_SALES));
    }
    return tag(
        "div", Map.of("class", "columns"), bestSellers(lastDay), lowStock(lastDay, lastHour));
  }

  private Html bestSellers(List<BestSeller> lastDay) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.BEST_SELLERS,
        html.table(
            List.of(Message.PRODUCT, Message.SOLD, Message.STOCK, Message.SOLD_OUT),
            lastDay.stream().limit(MAX_ROWS).map(SalesSection::row).toList()));
  }

  private static List<Object> row(BestSeller seller) {
    Product product = seller.product();
    List<ProductOption> options =
        product.options().stream().filter(ProductOption::forSale).toList();
    return List.of(
        LocalizedHtml.link(product),
        seller.units(),
        options.stream().mapToLong(ProductOption::stock).sum(),
        soldOut(product, options.stream().filter(option -> option.stock() == 0).toList()));
  }

  /** Renders links to the first few sold-out options, followed by the number of omitted options. */
  private static Object soldOut(Product product, List<ProductOption> options) {
    if (options.isEmpty()) {
      return "";
    }
    int more = options.size() - MAX_SOLD_OUT;
    return tag(
        "span",
        Map.of("class", "links"),
        options.stream()
            .limit(MAX_SOLD_OUT)
            .map(option -> link(option, option.value().isEmpty() ? product.name() : option.value()))
            .toList(),
        more > 0 ? "+" + more : null);
  }

  private Html lowStock(List<BestSeller> lastDay, Map<ProductId, Long> lastHour) {
    var html = new LocalizedHtml(context);
    List<StockOutEstimate> estimate =
        lastDay.stream()
            .flatMap(
                seller ->
                    seller.product().options().stream()
                        .filter(option -> option.forSale() && option.stock() > 0)
                        .map(
                            option ->
                                StockOutEstimate.of(
                                    seller,
                                    option,
                                    Math.max(
                                        lastHour.getOrDefault(seller.product().id(), 0L),
                                        latest.unitsPerHour(option.id())))))
            .sorted(Comparator.comparing(StockOutEstimate::lasts))
            .limit(MAX_ROWS)
            .toList();
    return html.section(
        Message.RUNS_OUT_NEXT,
        html.table(
            List.of(Message.OPTION, Message.STOCK, Message.SOLD_OF_PRODUCT, Message.LASTS_AT_LEAST),
            estimate.stream().map(this::row).toList()),
        estimate.isEmpty() ? null : Html.note("hint", context.translate(Message.LASTS_HINT)));
  }

  private List<Object> row(StockOutEstimate estimate) {
    String product = EntityDetails.name(estimate.product);
    String value = estimate.option.value();
    return List.of(
        link(estimate.option, value.isEmpty() ? product : product + ", " + value),
        estimate.option.stock(),
        estimate.unitsOfProduct,
        context.describe(estimate.lasts));
  }

  private static Html link(ProductOption option, String name) {
    return LocalizedHtml.link(EntityType.OPTION, option.id().value(), name);
  }
}
