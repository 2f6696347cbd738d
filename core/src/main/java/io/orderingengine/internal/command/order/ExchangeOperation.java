package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NotExchangeable;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Rejection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operation that replaces units of an order with as many units of another option. */
record ExchangeOperation(
    OrderAggregate aggregate, OrderFacts order, OrderShipments shipments, DecisionContext context) {
  @Nullable Rejection replace(ReturnedItem returned, ProductOptionId replacement) {
    List<OrderItemRow> old = order.units().itemsOf(returned.optionId().value());
    if (!order.lifecycle().isConfirmed()
        || order.isDueAgain()
        || order.isRefundedInFull()
        || order.units().items().size() + old.size() > Checkout.MAX_ITEMS) {
      return new NotExchangeable(aggregate.id(), order.state());
    }
    shipments.reopen();
    Rejection rejection = new ItemReturns(List.of(returned)).refundUnits(order, context);
    Checkout wanted =
        Checkout.by(UserId.of(order.rows().order().userId()))
            .item(replacement, returned.quantity());
    return rejection == null ? reserve(wanted, old) : rejection;
  }

  private @Nullable Rejection reserve(Checkout wanted, List<OrderItemRow> old) {
    CheckoutItem units = wanted.items().get(0);
    Rejection rejection =
        OrderDraft.checkStock(units, context.find(Table.PRODUCT_OPTIONS, units.optionId().value()));
    if (rejection != null) {
      return rejection;
    }
    ProductOptionRow option = context.get(Table.PRODUCT_OPTIONS, units.optionId().value());
    ProductOptionRow[] options = {option};
    rejection = PurchaseLimits.check(wanted, options, context);
    if (rejection != null) {
      return rejection;
    }
    Long limit =
        PurchaseLimits.consume(wanted, options, context).values().stream().findAny().orElse(null);
    context.update(Table.PRODUCT_OPTIONS, option, option.plus(-units.quantity(), context.now()));
    context.countSold(option.productId(), units.quantity(), context.now());
    old.forEach(item -> addReplacement(item, option, limit));
    aggregate.changed(OrderChangeType.EXCHANGED);
    return null;
  }

  /** Gives each old item its own replacement, because their units may differ in value. */
  private void addReplacement(OrderItemRow old, ProductOptionRow option, @Nullable Long limit) {
    long units = order.units().item(old.id()).refunded() - old.refunded();
    if (units > 0) {
      var item =
          new OrderItemRow(
              context.nextId(),
              order.id(),
              option.id(),
              /* unitPrice= */ 0,
              units,
              /* discountShare= */ 0,
              /* refunded= */ 0,
              /* restocked= */ 0,
              context.now(),
              context.now(),
              option.itemName(),
              limit,
              /* charge= */ null,
              /* ownDiscount= */ null,
              /* shipped= */ 0L,
              /* returned= */ 0L);
      order.units().addReplacement(old, item, context);
    }
  }
}
