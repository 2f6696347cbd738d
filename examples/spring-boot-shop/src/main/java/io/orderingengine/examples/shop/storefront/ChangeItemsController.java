package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.value.Money;
import java.util.Optional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * "Change items", for an order that store credit has paid. To do without it, delete this class,
 * {@code ChangeItemsTest}, {@code change-items.html}, and the lines that include that template.
 */
@PageController
public final class ChangeItemsController {
  /** The new order is paid with credit at once or rejected, so that it is never unpaid. */
  private static final Money WHOLE_PRICE = Money.of(Long.MAX_VALUE);

  private final OrderingEngine engine;
  private final MyOrders orders;
  private final Visit visit;
  private final StoreCredit credit;

  ChangeItemsController(OrderingEngine engine, MyOrders orders, Visit visit, StoreCredit credit) {
    this.engine = engine;
    this.orders = orders;
    this.visit = visit;
    this.credit = credit;
  }

  /**
   * Requires that credit has paid, nothing has shipped, and no goodwill refund would be lost. The
   * new order must have the same user, and inherits any holds.
   */
  public boolean canChange(Order order) {
    return order.canCancel()
        && (order.state() == OrderState.AWAITING_SHIPMENT || order.state() == OrderState.ON_HOLD)
        && !order.otherRefunds().isPositive()
        && !order.heldFromProviders().isPositive()
        && visit.ownUsers().indexOf(order.userId()) == 0;
  }

  /** Puts the order into the cart. The order stays as it is until the customer checks out. */
  @PostMapping("/store/orders/{id}/change")
  String start(@PathVariable OrderId id) {
    Order order = orders.find(visit.users(), id);
    if (!canChange(order)) {
      throw new CustomerException("This order can no longer be changed.");
    }
    Checkout cart =
        Optional.ofNullable(order.issuedCouponId())
            .flatMap(engine.coupons()::findIssued)
            .map(issued -> Checkout.byVisitor().claimCoupon(issued.couponId()))
            .orElse(Checkout.byVisitor());
    for (OrderItem item : order.items()) { // toShip leaves out refunded units
      cart = cart.changeQuantity(item.optionId(), cart.quantity(item.optionId()) + item.toShip());
    }
    String note = engine.orders().metadata(id).get("note");
    cart = note == null ? cart : cart.metadata("note", note);
    credit.moveToAccount(order.userId());
    visit.startCart(cart.replacingEvenIfPaid(id).fromBalance(WHOLE_PRICE));
    visit.dropDraft();
    return "redirect:/store/cart";
  }
}
