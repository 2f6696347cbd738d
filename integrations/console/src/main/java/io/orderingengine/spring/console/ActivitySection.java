package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.spring.console.RecentActivity.Refusal;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Shows this process's activity in the last few minutes. Needs no database. */
record ActivitySection(RecentActivity recent, PageContext context) {
  private static final int MAX_REASONS = 10;
  private static final int MAX_ENTITIES = 3;

  Html html() {
    List<RecentMinute> minutes = recent.minutes();
    List<Refusal> refusals = recent.refusals();
    return tag(
        "div",
        tag(
            "section",
            Map.of("class", "charts"),
            chart(Message.ORDERS_A_MINUTE, minutes, RecentMinute::orders),
            chart(Message.CONFIRMED_A_MINUTE, minutes, RecentMinute::payments),
            chart(Message.REFUSED_A_MINUTE, minutes, RecentMinute::refused),
            chart(Message.WAITING_COMMANDS, minutes, RecentMinute::waiting),
            chart(Message.TIME_OF_ORDER, minutes, RecentMinute::millisOfOrder),
            chart(Message.GROUP_SIZE, minutes, RecentMinute::groupSize)),
        Html.note("hint", context.say(Message.THIS_PROCESS)),
        refusals.isEmpty() ? null : why(refusals));
  }

  private Html chart(
      Message title, List<RecentMinute> minutes, ToDoubleFunction<RecentMinute> value) {
    return Chart.of(context, title, minutes.stream().mapToDouble(value).boxed().toList());
  }

  private Html why(List<Refusal> refusals) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.WHY_REFUSED,
        html.table(
            List.of(Message.REASON, Message.TIMES, Message.MOSTLY),
            refusals.stream().limit(MAX_REASONS).map(this::row).toList()));
  }

  private List<Object> row(Refusal refusal) {
    return List.of(
        Message.label("Result", refusal.reason(), context.language()),
        refusal.times(),
        entities(refusal));
  }

  private Object entities(Refusal refusal) {
    List<Html> links =
        RefusedEntity.mostOf(refusal.samples(), MAX_ENTITIES).stream()
            .map(entity -> entity.link(context))
            .toList();
    return links.isEmpty() ? "" : tag("span", Map.of("class", "links"), links);
  }
}
