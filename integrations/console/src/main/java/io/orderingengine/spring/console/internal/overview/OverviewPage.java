package io.orderingengine.spring.console.internal.overview;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;

/**
 * The console's home page. Shows today's sales, the items that need an operator, the best sellers
 * and low stock.
 */
public record OverviewPage(
    OrderingEngine engine,
    PageReadLimiter reads,
    TodaysSalesSection today,
    OverviewWarnings warnings,
    RecentOrderAnalyzer latest)
    implements ConsolePage {
  @Override
  public int refreshSeconds() {
    return 10;
  }

  @Override
  public Html content(PageContext context) {
    return tag(
        "div",
        today.html(context),
        reads.read(
            () -> work(context),
            problem -> warnings.withReadError(problem, context),
            PageReadLimiter.DEFAULT_TIMEOUT,
            context));
  }

  private Html work(PageContext context) {
    RecentOrderAnalyzer.OrderTrends orders = latest.read();
    return tag(
        "div",
        new OpenWorkSection(engine, context)
            .html(warnings.read(context, orders), warnings.lastAudit(context)),
        new SalesSection(engine, context, orders).html());
  }
}
