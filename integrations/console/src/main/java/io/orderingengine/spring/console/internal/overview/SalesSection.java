package io.orderingengine.spring.console.internal.overview;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows the best sellers, and the options that are sold out or will be soon. */
record SalesSection(
    OrderingEngine engine, PageContext context, RecentOrderAnalyzer.OrderTrends latest) {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int MAX_PRODUCTS = 100;
  private static final int MAX_ROWS = 10;
  private static final int MAX_SOLD_OUT = 3;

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
      return new LowStockSection(engine, context, Map.of()).html(List.of());
    }
    var lowStock = new LowStockSection(engine, context, durations(lastDay, lastHour));
    return tag("div", Map.of("class", "columns"), bestSellers(lastDay), lowStock.html(lastDay));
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
        Links.to(product),
        seller.units(),
        StockFigure.total(options),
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

  /**
   * Returns how long each option's stock lasts at least. The engine counts sales per product, so
   * the estimate assumes that all of them go to this option. It uses the last day's sales rate, or
   * a higher rate of the last hour or the last few minutes if that period has several orders of the
   * option.
   */
  private Map<ProductOptionId, Duration> durations(
      List<BestSeller> lastDay, Map<ProductId, Long> lastHour) {
    Map<ProductOptionId, Duration> durations = new HashMap<>();
    for (BestSeller seller : lastDay) {
      double ofDay = (double) seller.units() / DAY.toHours();
      double ofHour = lastHour.getOrDefault(seller.product().id(), 0L).doubleValue();
      for (ProductOption option : seller.product().options()) {
        double trend =
            latest.hasTrend(option.id()) ? Math.max(ofHour, latest.unitsPerHour(option.id())) : 0;
        double hours = option.stock() / Math.max(ofDay, trend);
        durations.put(option.id(), Duration.ofSeconds((long) (hours * HOUR.toSeconds())));
      }
    }
    return durations;
  }

  private static Html link(ProductOption option, String name) {
    return Links.to(EntityType.OPTION, option.id().value(), name);
  }
}
