package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lists the pending refunds. */
public record RefundsPage(OrderingEngine engine, PageReadLimiter reads) implements ConsolePage {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(50);

  /**
   * Refreshes the page regularly. Otherwise, an operator could manually pay a refund that was
   * already sent after the page was loaded.
   */
  @Override
  public int refreshSeconds() {
    return 5;
  }

  @Override
  public Html content(PageContext context) {
    return reads.read(() -> list(new LocalizedHtml(context)), context);
  }

  private Html list(LocalizedHtml html) {
    boolean onlyStuck = !html.context().parameter("stuck").isEmpty();
    PageRequest request = html.pageRequest("from", OLDEST);
    Page<PendingRefund> pending =
        onlyStuck
            ? new RefundWork(engine).stuck(request)
            : engine.payments().pendingRefunds(request);
    return html.section(
        onlyStuck ? Message.STUCK_REFUNDS : Message.PENDING_REFUNDS,
        pending.items().stream().allMatch(PendingRefund::awaitsTransfer)
            ? null
            : html.hint(Message.PENDING_REFUNDS_HINT),
        onlyStuck ? null : export(html, pending),
        html.table(
            List.of(
                Message.ORDER,
                Message.AMOUNT,
                Message.REASON,
                Message.REFERENCE,
                Message.CREATED,
                Message.STATUS,
                Message.LAST_ERROR,
                Message.CHANGE),
            pending.items().stream().map(refund -> row(html, refund)).toList()),
        html.nextPageLink(onlyStuck ? "repayments?stuck=true&from=" : "repayments?from=", pending));
  }

  private static @Nullable Html export(LocalizedHtml html, Page<PendingRefund> pending) {
    if (pending.next().isEmpty()
        && pending.items().stream().noneMatch(PendingRefund::awaitsTransfer)) {
      return null;
    }
    String text = html.context().translate(Message.EXPORT_TRANSFERS);
    return tag(
        "p",
        Map.of("class", "actions"),
        tag("a", Map.of("class", "act", "href", TransferExport.FILE), text));
  }

  private List<@Nullable Object> row(LocalizedHtml html, PendingRefund refund) {
    Order order = engine.orders().find(refund.orderId()).orElseThrow();
    String error = PendingRefundActions.lastError(refund);
    String reason = html.context().label(PendingRefundActions.reason(order, refund));
    return Arrays.asList(
        tag("div", Links.to(order.id()), tag("div", Links.toCustomer(engine, order))),
        refund.amount(),
        tag("span", Map.of("class", "whole-words"), reason),
        Names.ofPayment(refund.paymentId()),
        refund.createdAt(),
        refund.awaitsTransfer()
            ? PendingRefundActions.transfer(html.context(), refund)
            : refund.status(),
        error,
        refund.status() == PendingRefund.Status.SENDING
            ? null
            : tag(
                "div",
                Map.of("class", "links"),
                markRefunded(html, order, refund, error != null),
                otherWays(new OrderForm(engine, html.context(), order), refund, error != null)));
  }

  private static @Nullable Object otherWays(
      OrderForm form, PendingRefund refund, boolean hasFailed) {
    if (hasFailed) {
      return PendingRefundActions.links(form, refund);
    }
    return refund.awaitsTransfer() ? PendingRefundActions.creditLink(form, refund) : null;
  }

  /**
   * Renders the form that marks a refund as sent manually. Returns null if the refund has changed
   * since the list was read, because the operator would then confirm a state that the page does not
   * show.
   */
  private @Nullable Html markRefunded(
      LocalizedHtml html, Order order, PendingRefund refund, boolean hasFailed) {
    if (!engine.payments().pendingRefunds(order.id()).contains(refund)) {
      return null;
    }
    return html.inlineAction(
        "returned",
        Message.MARK_REFUNDED,
        Map.of("id", order.id(), "repayment", refund.id(), PageContext.SEEN, order.version()),
        hasFailed
            ? Html.note("review", html.context().translate(PendingRefundActions.check(refund)))
            : null,
        html.hint(Message.MARK_REFUNDED_HINT, html.context().format(refund.amount())),
        html.note());
  }
}
