package io.orderingengine.spring.console.internal.operations;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.spring.console.internal.operations.RecentActivity.RejectionSummary;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.support.EngineVersion;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Shows the engine's version, and its activity in this process during the last few minutes. Does
 * not read the database.
 */
public record EngineActivityPage(RecentActivity recent) implements ConsolePage {
  private static final int MAX_REASONS = 10;
  private static final int MAX_ENTITIES = 3;

  /** Refreshes the page whenever the charts have a new data point. */
  @Override
  public int refreshSeconds() {
    return (int) RecentActivity.INTERVAL.toSeconds();
  }

  @Override
  public Html content(PageContext context) {
    List<MinuteStatistics> minutes = recent.minutes();
    List<RejectionSummary> rejections = recent.rejections();
    return tag(
        "div",
        tag(
            "section",
            Map.of("class", "charts"),
            chart(context, Message.ORDERS_A_MINUTE, minutes, MinuteStatistics::orders),
            chart(context, Message.CONFIRMED_A_MINUTE, minutes, MinuteStatistics::payments),
            chart(context, Message.REFUSED_A_MINUTE, minutes, MinuteStatistics::rejected),
            chart(context, Message.WAITING_COMMANDS, minutes, MinuteStatistics::waiting),
            chart(context, Message.TIME_OF_ORDER, minutes, MinuteStatistics::meanOrderMillis),
            chart(context, Message.GROUP_SIZE, minutes, MinuteStatistics::groupSize)),
        Html.note("hint", context.translate(Message.THIS_PROCESS)),
        rejections.isEmpty() ? null : rejectionTable(rejections, context),
        version(context));
  }

  private static Html version(PageContext context) {
    return Html.note(
        "hint",
        context.translate(Message.ENGINE_VERSION, EngineVersion.RELEASE, EngineVersion.SCHEMA));
  }

  private static Html chart(
      PageContext context,
      Message title,
      List<MinuteStatistics> minutes,
      ToDoubleFunction<MinuteStatistics> value) {
    return LineChart.of(context, title, minutes.stream().mapToDouble(value).boxed().toList());
  }

  private static Html rejectionTable(List<RejectionSummary> rejections, PageContext context) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.WHY_REFUSED,
        html.table(
            List.of(Message.REASON, Message.TIMES, Message.MOSTLY),
            rejections.stream()
                .limit(MAX_REASONS)
                .map(rejection -> row(rejection, context))
                .toList()));
  }

  private static List<Object> row(RejectionSummary rejection, PageContext context) {
    return List.of(
        Message.label("Result", rejection.reason(), context.language()),
        rejection.count(),
        entities(rejection, context));
  }

  private static Object entities(RejectionSummary rejection, PageContext context) {
    List<Html> links =
        AffectedEntity.mostFrequent(rejection.samples(), MAX_ENTITIES).stream()
            .map(entity -> entity.link(context))
            .toList();
    return links.isEmpty() ? "" : tag("span", Map.of("class", "links"), links);
  }
}
