package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Asks an operator to confirm an action, runs it, and redirects to the result. */
final class ActPage implements FormPage {
  private final List<Action> actions;
  private final Journal journal;
  private final BoundedReads reads;

  ActPage(List<Action> actions, Journal journal, BoundedReads reads) {
    this.actions = actions;
    this.journal = journal;
    this.reads = reads;
  }

  private Action wanted(PageContext context) {
    return actions.stream()
        .filter(action -> action.code().equals(context.parameter("do")))
        .findFirst()
        .orElse(new Action("", Message.NOTHING_FOUND, any -> Html.NOTHING, any -> Html.NOTHING));
  }

  @Override
  public Html content(PageContext context) {
    Action action = wanted(context);
    if (!context.mayAct()) {
      return Html.note("problem", context.say(Message.MAY_NOT_ACT));
    }
    return reads.read(() -> form(action, context), context);
  }

  /** Builds the confirmation form. Parameters become hidden fields unless it already has them. */
  private static Html form(Action action, PageContext context) {
    Html question = action.question().apply(context);
    return tag(
        "section",
        tag("h2", context.say(action.title())),
        tag(
            "form",
            Map.of("method", "post", "action", "act", "class", "question"),
            context.token(),
            Html.hidden("key", "console-" + UUID.randomUUID()), // a second click changes nothing
            context.parameters().entrySet().stream()
                .filter(each -> !each.getKey().equals("key"))
                .filter(each -> !question.code().contains("name=\"" + each.getKey() + "\""))
                .map(each -> Html.hidden(each.getKey(), each.getValue()))
                .toList(),
            question,
            action.code().isEmpty() ? null : tag("button", context.say(Message.DO_IT))));
  }

  @Override
  public Html submit(PageContext context) {
    Action action = wanted(context);
    journal.run(context, action.title(), () -> action.run().apply(context));
    return Html.NOTHING;
  }

  @Override
  public String next() {
    return "actions";
  }
}
