package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the money that still has to be repaid outside the engine. */
final class RepaymentsPage implements FormPage {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(50);

  private final OrderingEngine engine;
  private final BoundedReads reads;
  private final @Nullable RepaymentAttempts attempts;
  private final Journal journal;

  RepaymentsPage(
      OrderingEngine engine,
      BoundedReads reads,
      @Nullable RepaymentAttempts attempts,
      Journal journal) {
    this.engine = engine;
    this.reads = reads;
    this.attempts = attempts;
    this.journal = journal;
  }

  /** Refreshes, so that an operator does not repay by hand what has been repaid in the meantime. */
  @Override
  public int refreshSeconds() {
    return 5;
  }

  @Override
  public Html content(PageContext context) {
    return reads.read(
        () ->
            OrderDetails.repayments(engine).isPresent()
                ? due(context)
                : tag("p", context.say(Message.REPAYMENTS_OFF)),
        context);
  }

  private Html due(PageContext context) {
    var html = new LocalizedHtml(context);
    Page<PendingRefund> due = engine.payments().pendingRefunds(html.request("from", OLDEST));
    return html.section(
        Message.REPAYMENTS,
        Html.note("hint", context.say(Message.REPAYMENTS_HINT)),
        html.table(
            List.of(
                Message.ORDER,
                Message.AMOUNT,
                Message.REASON,
                Message.REFERENCE,
                Message.SINCE,
                Message.LAST_TRY,
                Message.CHANGE),
            due.items().stream().map(each -> row(html, each)).toList()),
        html.more("repayments?from=", due));
  }

  private List<@Nullable Object> row(LocalizedHtml html, PendingRefund due) {
    String question = html.context().say(Message.IS_BACK_HINT, html.context().text(due.amount()));
    return Arrays.asList(
        LocalizedHtml.link(EntityType.ORDER, due.orderId().value()),
        due.amount(),
        due.reason(),
        due.paymentId(),
        due.createdAt(),
        OrderDetails.lastError(due, attempts),
        Html.tag(
            "div",
            Map.of("class", "links"),
            attempts == null ? null : html.act("try-again", Message.TRY_AGAIN, about(due)),
            html.ask("returned", Message.IS_BACK, question, about(due))));
  }

  private static Map<String, Long> about(PendingRefund due) {
    return Map.of("id", due.orderId().value(), "repayment", due.id());
  }

  /** Handles the form of older versions, which programs may still post. */
  @Override
  public Html submit(PageContext context) {
    long id = context.number("repayment");
    if (id > 0) {
      journal.run(
          context,
          Message.IS_BACK,
          () ->
              LocalizedHtml.result(
                  context,
                  engine.payments().recordManualRefund(id),
                  order -> LocalizedHtml.link(EntityType.ORDER, order.id().value())));
    }
    return Html.NOTHING;
  }
}
