package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;
import static java.util.Objects.requireNonNull;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.Payments;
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
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the action that takes an order's store credit from the balance, and refunds it to the
 * card. If the customer has spent a part, the form offers what she has left.
 *
 * @param credit the order's store credit
 */
public record StoreCreditAction(OrderForm form, Money credit) {
  public static final String CODE = "refund-store-credit";
  private static final String AMOUNT = "amount";

  public static StoreCreditAction read(OrderForm form) {
    OrderId id = form.order().id();
    OrderAccount account = requireNonNull(form.engine().orders().accounts(List.of(id)).get(id));
    return new StoreCreditAction(form, account.storeCredit());
  }

  private Preview<Order> preview(@Nullable Money most) {
    return Preview.of(refund(form.engine().payments().dryRun(), most, "preview"))
        .onlyIf(after -> credit.isPositive());
  }

  /** Refunds all credit if {@code most} is null. */
  private Outcome<Order> refund(Payments payments, @Nullable Money most, String key) {
    OrderId id = form.order().id();
    return most == null
        ? payments.refundStoreCredit(id, key)
        : payments.refundStoreCredit(id, most, key);
  }

  public PreparedAction prepare() {
    PageContext context = form.context();

    Preview<Order> whole = preview(null);
    Optional<InsufficientBalance> spent = whole.rejection(InsufficientBalance.class);
    Money left = spent.map(InsufficientBalance::available).orElse(credit);
    if (left.isPositive() && preview(left).isOffered()) {
      return withAmount(left);
    }
    return action(Html.NOTHING)
        .refused(spent.map(this::describe).orElseGet(() -> whole.refusal(context)));
  }

  private PreparedAction withAmount(Money left) {
    PageContext context = form.context();
    String hint =
        context.translate(Message.CREDIT_LEFT, context.format(credit), context.format(left));
    PreparedAction action =
        action(
            tag(
                "div",
                tag("p", Map.of("class", "hint"), hint),
                form.html().field(AMOUNT, Message.AMOUNT, context.plain(left))));
    try {
      Money most = hasAmount() ? context.positiveAmount(AMOUNT) : left;
      Preview<Order> part = preview(most);
      Order after = part.result().orElseThrow(() -> new InvalidInputException(AMOUNT, hint));
      return reviewed(action, taken(most), after);
    } catch (InvalidInputException invalid) {
      return action.withReview(new Review("", /* isRequired= */ true, invalid, null));
    }
  }

  private boolean hasAmount() {
    return form.context().parameters().containsKey(AMOUNT);
  }

  private Money taken(@Nullable Money most) {
    return most == null ? credit : Collections.min(List.of(most, credit));
  }

  private PreparedAction action(Html inputs) {
    return new PreparedAction(form.target(), tag("div", inputs, form.html().note()), this::run)
        .withEngineReplay();
  }

  private PreparedAction reviewed(PreparedAction action, Money taken, Order after) {
    PageContext context = form.context();
    Money collected = form.order().heldFromBalance().minus(after.heldFromBalance());
    Money sent = sent(taken, after);
    return action
        .withReview(
            Review.required(
                context.translate(
                    Message.CREDIT_LEAVES_BALANCE, context.format(taken.minus(collected)))))
        .paying(RefundDestination.payout(context, Money.ZERO, sent, Money.ZERO, taken.minus(sent)));
  }

  /** Returns the part of the taken credit that the order does not keep for earlier losses. */
  private Money sent(Money taken, Order after) {
    return taken.minus(after.heldFromProviders().minus(form.order().heldFromProviders()));
  }

  private String describe(InsufficientBalance spent) {
    PageContext context = form.context();
    return context.translate(
        Message.CREDIT_SPENT, context.format(spent.required()), context.format(spent.available()));
  }

  private Outcome<ActionResult> run() {
    Money most = hasAmount() ? form.context().positiveAmount(AMOUNT) : null;
    Money taken = taken(most);
    return ActionResult.from(
        refund(most),
        after ->
            form.withPending(
                ActionResult.of(ActionResultType.CREDIT_WITHDRAWN)
                    .withDetail(form.context().format(taken)),
                sent(taken, after)));
  }

  /**
   * Uses the call without an amount for all of the credit, because the two calls store different
   * fingerprints with their keys. A repeated form can find less credit than it did, and then needs
   * the call that it first made.
   */
  private Outcome<Order> refund(@Nullable Money most) {
    String key = form.context().keyOrNew();
    if (most != null && most.compareTo(credit) < 0) {
      return refund(form.payments(), most, key);
    }
    Outcome<Order> whole = refund(form.payments(), null, key);
    return most != null && whole.rejection().orElse(null) instanceof KeyReused
        ? refund(form.payments(), most, key)
        : whole;
  }
}
