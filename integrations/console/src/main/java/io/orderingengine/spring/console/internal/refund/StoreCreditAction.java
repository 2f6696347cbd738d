package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;
import static java.util.Objects.requireNonNull;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.RefundDestination;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;

/**
 * Prepares the action that takes an order's store credit from the balance, and refunds it to the
 * card.
 *
 * @param credit the order's store credit
 */
public record StoreCreditAction(OrderForm form, Money credit) {
  public static final String CODE = "refund-store-credit";

  public static StoreCreditAction read(OrderForm form) {
    OrderId id = form.order().id();
    OrderAccount account = requireNonNull(form.reads().accounts(List.of(form.order())).get(id));
    return new StoreCreditAction(form, account.storeCredit());
  }

  /** Spent credit is offered too, so that its page can name the way out. */
  public boolean isOffered() {
    return credit.isPositive() && form.engine().payments().tracksRefunds() && preview().isKnown();
  }

  private Preview<Order> preview() {
    return Preview.of(
            form.engine().payments(),
            payments -> payments.refundStoreCredit(form.order().id(), "preview"))
        .onlyIf(after -> credit.isPositive());
  }

  public PreparedAction prepare() {
    PageContext context = form.context();
    Html inputs = tag("div", form.html().hint(Message.REFUND_CREDIT_HINT), form.html().note());
    if (!form.engine().payments().tracksRefunds()) {
      throw new InvalidInputException(context.translate(Message.REFUNDS_OFF));
    }
    PreparedAction action = new PreparedAction(form.target(), inputs, this::run).withEngineReplay();
    Preview<Order> preview = preview();
    return preview
        .result()
        .map(after -> reviewed(action, after))
        .orElseGet(() -> action.refused(refusal(preview)));
  }

  private PreparedAction reviewed(PreparedAction action, Order after) {
    PageContext context = form.context();
    Money collected = form.order().heldFromBalance().minus(after.heldFromBalance());
    Money sent = sent(after);
    return action
        .withReview(
            Review.required(
                context.translate(
                    Message.CREDIT_LEAVES_BALANCE, context.format(credit.minus(collected)))))
        .paying(
            RefundDestination.payout(context, Money.ZERO, sent, Money.ZERO, credit.minus(sent)));
  }

  /** Returns the part of the credit that the order does not keep for earlier losses. */
  private Money sent(Order after) {
    return credit.minus(after.heldFromProviders().minus(form.order().heldFromProviders()));
  }

  private String refusal(Preview<Order> preview) {
    PageContext context = form.context();
    Outcome<Order> outcome = preview.outcome();
    return outcome != null && outcome.rejection().orElse(null) instanceof InsufficientBalance spent
        ? context.translate(
            Message.CREDIT_SPENT,
            context.format(spent.required()),
            context.format(spent.available()))
        : preview.refusal(context);
  }

  private Outcome<ActionResult> run() {
    return ActionResult.from(
        form.payments().refundStoreCredit(form.order().id(), form.context().keyOrNew()),
        after ->
            form.withPending(
                ActionResult.of(ActionResultType.CREDIT_WITHDRAWN)
                    .withDetail(form.context().format(credit)),
                sent(after)));
  }
}
