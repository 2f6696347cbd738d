package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;

/** Shows how the shop is doing right now: first the warnings, then activity and sales. */
record NowPage(
    OrderingEngine engine,
    RecentActivity recent,
    BoundedReads reads,
    Warnings warnings,
    LatestOrders latest)
    implements ConsolePage {
  /** The charts change with each interval. */
  @Override
  public int refreshSeconds() {
    return (int) RecentActivity.INTERVAL.toSeconds();
  }

  @Override
  public Html content(PageContext context) {
    Html activity = new ActivitySection(recent, context).html();
    return reads.read(
        () -> {
          LatestOrders.State orders = latest.read();
          return tag(
              "div",
              warnings.read(context, orders),
              activity,
              new SalesSection(engine, context, orders).html());
        },
        problem -> tag("div", warnings.unread(problem, context), activity),
        BoundedReads.LONGEST,
        context);
  }
}
