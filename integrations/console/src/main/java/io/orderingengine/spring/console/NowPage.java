package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;

/** Shows how the shop is doing right now: first the warnings, then activity and sales. */
record NowPage(OrderingEngine engine, BoundedReads reads, Warnings warnings, LatestOrders latest)
    implements ConsolePage {
  /** The charts change with each interval. */
  @Override
  public int refreshSeconds() {
    return (int) RecentActivity.INTERVAL.toSeconds();
  }

  @Override
  public Html content(PageContext context) {
    return reads.read(
        () -> {
          LatestOrders.State orders = latest.read();
          return tag(
              "div",
              warnings.read(context, orders),
              new SalesSection(engine, context, orders).html());
        },
        problem -> warnings.unread(problem, context),
        BoundedReads.LONGEST,
        context);
  }
}
