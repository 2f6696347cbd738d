package io.orderingengine.spring.console.internal.web;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.action.ActionLog;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.SingleAction;
import io.orderingengine.spring.console.internal.catalog.CatalogActions;
import io.orderingengine.spring.console.internal.catalog.ExternalIdActions;
import io.orderingengine.spring.console.internal.catalog.IncomingAction;
import io.orderingengine.spring.console.internal.catalog.StockActions;
import io.orderingengine.spring.console.internal.customer.CreditActions;
import io.orderingengine.spring.console.internal.customer.PayOutAction;
import io.orderingengine.spring.console.internal.operations.EventActions;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.orderaction.AmountDueActions;
import io.orderingengine.spring.console.internal.orderaction.CorrectPaymentAction;
import io.orderingengine.spring.console.internal.orderaction.ExchangeAction;
import io.orderingengine.spring.console.internal.orderaction.HoldActions;
import io.orderingengine.spring.console.internal.orderaction.MetadataAction;
import io.orderingengine.spring.console.internal.orderaction.OrderActions;
import io.orderingengine.spring.console.internal.orderaction.RecordPaymentAction;
import io.orderingengine.spring.console.internal.orderaction.ShipmentActions;
import io.orderingengine.spring.console.internal.orderedit.EditActions;
import io.orderingengine.spring.console.internal.orderlist.BulkAction;
import io.orderingengine.spring.console.internal.orderlist.BulkType;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.FormPage;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.page.SubmissionCache;
import io.orderingengine.spring.console.internal.refund.PendingRefundActions;
import io.orderingengine.spring.console.internal.refund.RefundActions;
import io.orderingengine.spring.console.internal.refund.StoreCreditAction;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Dispatches a request to the action named by the request parameter {@code do}. */
final class ActionDispatcher implements FormPage {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

  private final PageReadLimiter reads;
  private final ActionLog actionLog;
  private final SubmissionCache submissions = new SubmissionCache();
  private final Map<String, FormPage> actions = new HashMap<>();

  ActionDispatcher(
      OrderingEngine engine,
      PageReadLimiter reads,
      ActionLog actionLog,
      Clock clock,
      Set<String> hidden) {
    this.reads = reads;
    this.actionLog = actionLog;
    var catalog = new CatalogActions(engine);
    add("stop-coupon", Message.STOP_COUPON, catalog::stopCoupon);
    add("stop-issuing", Message.STOP_ISSUING, catalog::stopIssuing);
    add("sale", Message.TAKE_OFF_SALE, catalog::changeSale);
    add("on-sale", Message.PUT_ON_SALE, catalog::changeSale);
    add("price", Message.CHANGE_PRICE, catalog::changePrice);
    add("stock", Message.CHANGE_STOCK, new StockActions(engine)::changeStock);
    add(
        IncomingAction.CODE,
        Message.CHANGE_INCOMING,
        context -> new IncomingAction(engine, context).prepare());
    var ids = new ExternalIdActions(engine);
    add("product-external-id", Message.CHANGE_EXTERNAL_ID, ids::ofProduct);
    add("option-external-id", Message.CHANGE_SKU, ids::ofOption);
    add("coupon-external-id", Message.CHANGE_EXTERNAL_ID, ids::ofCoupon);
    var orders = new OrderActions(engine);
    add("cancel", Message.CANCEL_ORDER, orders::cancel);
    add("take-back", Message.RETURN_UNPAID, orders::returnUnpaid);
    add("take-back-all", Message.RETURN_ALL, orders::returnAllUnpaid);
    add("accept", Message.ACCEPT_UNPAID, orders::acceptUnpaid);
    Function<PageContext, OrderForm> form = context -> OrderForm.read(engine, context);
    var due = form.andThen(AmountDueActions::new);
    add("waive", Message.WAIVE, due.andThen(AmountDueActions::waive));
    add("collect", Message.COLLECT, due.andThen(AmountDueActions::collect));
    add("write-off", Message.WRITE_OFF, due.andThen(AmountDueActions::writeOff));
    add(
        "metadata",
        Message.EDIT_METADATA,
        form.andThen(order -> new MetadataAction(order).prepare()));
    var refunds = new RefundActions(engine);
    add("refund", Message.REFUND_ORDER, refunds::refund);
    add("refund-items", Message.REFUND_ITEMS, refunds::refundItems);
    add(
        StoreCreditAction.CODE,
        Message.REFUND_CREDIT,
        form.andThen(StoreCreditAction::read).andThen(StoreCreditAction::prepare));
    add("exchange", Message.EXCHANGE, form.andThen(order -> new ExchangeAction(order).prepare()));
    var edits = form.andThen(EditActions::new);
    add(EditActions.EDIT, Message.EDIT_ORDER, edits.andThen(EditActions::edit));
    add(EditActions.DROP, Message.DROP_EDIT, edits.andThen(EditActions::drop));

    var credit = new CreditActions(engine);
    add("add-credit", Message.ADD_CREDIT, credit::add);
    add("take-credit", Message.TAKE_CREDIT, credit::takeBack);
    add("pay-out", Message.PAY_OUT, new PayOutAction(engine)::prepare);
    var shipments = new ShipmentActions(engine);
    add("ship", Message.SHIP, shipments::ship);
    add("already-left", Message.RECORD_LEFT, shipments::recordLeft);
    var holds = form.andThen(HoldActions::new);
    add(HoldActions.HOLD, Message.HOLD, holds.andThen(HoldActions::hold));
    add(HoldActions.RELEASE, Message.RELEASE, holds.andThen(HoldActions::release));
    add("void-shipment", Message.VOID_SHIPMENT, shipments::voidShipment);
    add("tracking", Message.CHANGE_TRACKING, shipments::changeTracking);
    add("confirm", Message.RECORD_PAYMENT, form.andThen(RecordPaymentAction::prepare));
    add(
        CorrectPaymentAction.CODE,
        Message.CORRECT_PAYMENT,
        form.andThen(CorrectPaymentAction::read).andThen(CorrectPaymentAction::prepare));
    Function<PageContext, PendingRefundActions> pending =
        context -> PendingRefundActions.read(engine, context);
    add("returned", Message.MARK_REFUNDED, pending.andThen(PendingRefundActions::markRefunded));
    add("try-again", Message.RETRY_REFUND, pending.andThen(PendingRefundActions::retry));
    add(
        "credit-refund",
        Message.SETTLE_AS_CREDIT,
        pending.andThen(PendingRefundActions::settleAsCredit));
    add(
        "return-payout",
        Message.RETURN_PAYOUT,
        pending.andThen(PendingRefundActions::returnPayout));
    add(
        "not-refunded",
        Message.NOT_REFUNDED,
        pending.andThen(PendingRefundActions::confirmNotRefunded));
    var events = new EventActions(engine);
    add("retry-event", Message.RETRY_ONE, events::retry);
    add("retry-events", Message.RETRY_ALL, events::retryAll);
    for (BulkType type : BulkType.values()) {
      actions.put(type.code, new BulkAction(type, engine, reads, actionLog, clock));
    }
    requireKnown(hidden);
  }

  private void requireKnown(Set<String> hidden) {
    if (hidden.contains("take-back-payment")) {
      throw new IllegalArgumentException(
          "ordering-engine.console-hidden-actions names 'take-back-payment', which no longer"
              + " exists; to keep staff from lowering a payment, hide 'correct-payment' instead");
    }
    Set<String> known = new TreeSet<>(actions.keySet());
    known.add(ActionRules.STORE_CREDIT);
    for (String code : hidden) {
      if (!known.contains(code)) {
        throw new IllegalArgumentException(
            "ordering-engine.console-hidden-actions names the unknown action '%s'; the actions are %s"
                .formatted(code, known));
      }
    }
  }

  private void add(String code, Message title, Function<PageContext, PreparedAction> prepare) {
    actions.put(
        code, new SingleAction(title, prepare, reads, actionLog, submissions, READ_TIMEOUT));
  }

  private FormPage action(PageContext context) {
    String code = context.parameter("do");
    if (code.equals("sale") || code.equals("on-sale")) {
      code = CatalogActions.isOn(context) ? "on-sale" : "sale";
    }
    context.requireNotHidden(code);
    return context.require(Optional.ofNullable(actions.get(code)));
  }

  @Override
  public Html content(PageContext context) {
    return context.mayAct()
        ? action(context).content(context)
        : Html.note("problem", context.translate(Message.MAY_NOT_ACT));
  }

  @Override
  public PageResponse submit(PageContext context) {
    return action(context).submit(context);
  }
}
