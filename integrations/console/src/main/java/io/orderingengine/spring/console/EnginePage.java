package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.spring.console.RecentActivity.Refusal;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Shows the engine's activity in this process during the last few minutes. Does not read the database.
 */
record EnginePage(RecentActivity recent) implements ConsolePage {
  private static final int MAX_REASONS = 10;
  private static final int MAX_ENTITIES = 3;

  /**
   * Refreshes the page whenever the charts have a new data point.
   */
  @Override
  public int refreshSeconds() {
    return (int) RecentActivity.INTERVAL.toSeconds();
  }

  @Override
  public Html content(PageContext context) {
    List<RecentMinute> minutes = recent.minutes();
    List<Refusal> refusals = recent.refusals();
    return tag(
        "div",
        tag(
            "section",
            Map.of("class", "charts"),
            chart(context, Message.ORDERS_A_MINUTE, minutes, RecentMinute::orders),
            chart(context, Message.CONFIRMED_A_MINUTE, minutes, RecentMinute::payments),
            chart(context, Message.REFUSED_A_MINUTE, minutes, RecentMinute::refused),
            chart(context, Message.WAITING_COMMANDS, minutes, RecentMinute::waiting),
            chart(context, Message.TIME_OF_ORDER, minutes, RecentMinute::millisOfOrder),
            chart(context, Message.GROUP_SIZE, minutes, RecentMinute::groupSize)),
        Html.note("hint", context.say(Message.THIS_PROCESS)),
        refusals.isEmpty() ? null : why(refusals, context));
  }

  private static Html chart(
      PageContext context,
      Message title,
      List<RecentMinute> minutes,
      ToDoubleFunction<RecentMinute> value) {
    return Chart.of(context, title, minutes.stream().mapToDouble(value).boxed().toList());
  }

  private static Html why(List<Refusal> refusals, PageContext context) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.WHY_REFUSED,
        html.table(
            List.of(Message.REASON, Message.TIMES, Message.MOSTLY),
            refusals.stream().limit(MAX_REASONS).map(refusal -> row(refusal, context)).toList()));
  }

  private static List<Object> row(Refusal refusal, PageContext context) {
    return List.of(
        Message.label("Result", refusal.reason(), context.language()),
        refusal.times(),
        entities(refusal, context));
  }

  private static Object entities(Refusal refusal, PageContext context) {
    List<Html> links =
        RefusedEntity.mostOf(refusal.samples(), MAX_ENTITIES).stream()
            .map(entity -> entity.link(context))
            .toList();
    return links.isEmpty() ? "" : tag("span", Map.of("class", "links"), links);
  }
}
