package io.orderingengine.spring.console;

import io.orderingengine.spring.console.Journal.Entry;
import java.util.List;
import java.util.concurrent.CompletionException;

/** Lists the operators' actions, and shows the progress of bulk cancellations and refunds. */
record ActionsPage(Journal journal, BulkActions bulk) implements ConsolePage {
  @Override
  public int refreshSeconds() {
    return 2;
  }

  @Override
  public Html content(PageContext context) {
    var html = new LocalizedHtml(context);
    return Html.tag(
        "div",
        bulk.progress(),
        html.section(
            Message.ACTIONS,
            Html.note("hint", context.say(Message.ACTIONS_HINT)),
            html.table(
                List.of(Message.WHEN, Message.WHO, Message.WHAT, Message.RESULT),
                journal.entries().stream().map(entry -> row(entry, context)).toList())));
  }

  private static List<Object> row(Entry entry, PageContext context) {
    return List.of(entry.at(), entry.operator(), entry.action(), result(entry, context));
  }

  private static Object result(Entry entry, PageContext context) {
    try {
      return entry.result().isDone() ? entry.result().join() : Message.NOT_DONE_YET;
    } catch (CompletionException failure) {
      return BoundedReads.problem(context, failure);
    }
  }
}
