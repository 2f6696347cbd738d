package io.orderingengine.spring.console.internal.order;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The order that a form acts on, in its current state. Also provides {@code Orders} and {@code
 * Payments} views that check the order's version and record the operator's name with each command.
 */
public record OrderForm(OrderingEngine engine, PageContext context, Order order) {

  public static OrderForm read(OrderingEngine engine, PageContext context) {
    return new OrderForm(
        engine, context, context.require(engine.orders().find(OrderId.of(context.id("id")))));
  }

  public List<PendingRefund> pendingRefunds() {
    return engine.payments().pendingRefunds(order.id());
  }

  /**
   * Returns the units that wait for stock, by option. Needs no query if nothing is left to ship.
   */
  public Map<ProductOptionId, Long> waitingUnits() {
    return OrderStates.hasUnitsToShip(order) ? engine.orders().waitingUnits(order.id()) : Map.of();
  }

  public OrderPreview preview() {
    return new OrderPreview(engine, order);
  }

  public LocalizedHtml html() {
    return new LocalizedHtml(context);
  }

  /**
   * Returns the order version that the form displayed, or the current version if a scripted client
   * sent no version.
   */
  public long version() {
    return isScripted() ? order.version() : context.number(PageContext.SEEN);
  }

  public boolean isScripted() {
    return context.parameter(PageContext.SEEN).isEmpty();
  }

  /**
   * Returns an {@code Orders} view whose commands are rejected if the order has changed since the
   * form was displayed. Each change is recorded with the operator's name.
   */
  public Orders orders() {
    return engine.orders().ifVersion(version()).withReason(reason());
  }

  /**
   * Returns the {@code Orders} view for a command with an idempotency key. Omits the version check
   * if a scripted client sent a key but no version.
   */
  public Orders keyedOrders() {
    return isScripted() && !context.key().isEmpty()
        ? engine.orders().withReason(reason())
        : orders();
  }

  public String reason() {
    return context.reason(context.note());
  }

  public Payments payments() {
    return engine.payments().ifVersion(version()).withReason(reason());
  }

  public ActionTarget target() {
    return target(EntityType.ORDER.url(order.id().value()));
  }

  /**
   * Describes the order for the confirmation page. Includes the order's history, so that the
   * operator sees earlier payments and refunds.
   */
  public ActionTarget target(String address) {
    var summary = OrderSummary.of(engine, html(), DisplayedItems.of(engine, order));
    return new ActionTarget(address, name(), order.version(), summary.facts(), summary.history());
  }

  public String name() {
    return context.translate(Message.ORDER) + " " + order.id();
  }

  /** Returns whether the customer's data was erased, so that nobody could spend store credit. */
  public boolean isCustomerErased() {
    return engine.users().find(order.userId()).filter(Names::isErased).isPresent();
  }

  /** Refuses store credit in a form that was opened before the customer was erased. */
  public void requireCustomerForCredit() {
    if (context.isFromBrowser() && isCustomerErased()) {
      throw new InvalidInputException(context.translate(Message.CUSTOMER_ERASED));
    }
  }

  public boolean offersStoreCredit() {
    return !context.rules().isHidden(ActionRules.STORE_CREDIT)
        && order.heldFromProviders().isPositive()
        && !isCustomerErased();
  }

  /** Returns a view that sends refunds where the form says. */
  public Orders refundingAsChosen(Orders orders) {
    if (RefundDestination.isCredit(context)) {
      context.requireNotHidden(ActionRules.STORE_CREDIT);
      requireCustomerForCredit();
    }
    return RefundDestination.chosen(context).apply(orders);
  }

  public Html items() {
    return tag("p", DisplayedItems.remaining(order));
  }

  /** Adds what the customer owes to the result of an action that has credited her balance. */
  public ActionResult withDebts(ActionResult result) {
    return result.creditsBalance()
        ? result.withNotice(
            Message.CUSTOMER_OWES,
            PreparedAction.afterCommit(
                () -> CustomerDebts.read(engine, order.userId()).lostApartFrom(order.id()),
                Money.ZERO))
        : result;
  }

  /** Adds to a result how much of a refund to the original payments has not been sent yet. */
  public ActionResult withPending(ActionResult result, Money throughProvider) {
    Money pending =
        PreparedAction.afterCommit(
            () ->
                pendingRefunds().stream()
                    .map(PendingRefund::amount)
                    .reduce(Money.ZERO, Money::plus),
            throughProvider);
    return result.withNotice(
        Message.REFUND_STILL_PENDING, Collections.min(List.of(pending, throughProvider)));
  }
}
