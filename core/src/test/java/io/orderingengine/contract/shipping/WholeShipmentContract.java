package io.orderingengine.contract.shipping;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ShipmentNeedsKey;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests shipping a whole order at once. */
abstract class WholeShipmentContract extends StoreContract {
  @Test
  void shippedOrderCanBeRefundedButNotCancelled() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    Order paid = engine.orders().checkout(cart(ada, red, 2)).orElseThrow();
    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    clock.advance(Duration.ofSeconds(9));
    Order shipped = engine.orders().ship(paid.id()).orElseThrow();
    reopen();
    assertThat(engine.orders().find(paid.id())).contains(shipped);
    assertThat(engine.orders().ship(paid.id()).orElseThrow()).isEqualTo(shipped);
    assertThat(shipped.shippedAt()).isEqualTo(START.plusSeconds(9));
    assertThat(shipped.state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(shipped.status()).isEqualTo(OrderStatus.PAID);
    assertThat(shipped.version()).isEqualTo(2);
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.subjectId() == paid.id().value())
        .extracting(EventRow::type)
        .containsExactlyInAnyOrder(EventType.ORDER_PAID, EventType.ORDER_SHIPPED);

    assertRejected(
        () -> engine.orders().cancel(paid.id()),
        new AlreadyShipped(paid.id(), START.plusSeconds(9)));
    engine
        .orders()
        .grantRefund(paid.id(), NewRefund.empty().item(ReturnedItem.toStock(red, 2)), newKey())
        .orElseThrow();
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(engine.orders().find(paid.id()).orElseThrow().shippedAt())
        .isEqualTo(START.plusSeconds(9));
  }

  @Test
  void unpaidRefundedOrCancelledOrderCannotBeShipped() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    assertRejected(() -> engine.orders().ship(order), new NotShippable(order, OrderStatus.PLACED));
    engine.orders().pay(order).orElseThrow();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
        .orElseThrow();
    assertRejected(() -> engine.orders().ship(order), new NotShippable(order, OrderStatus.PAID));
    engine.orders().cancel(order).orElseThrow();
    assertRejected(
        () -> engine.orders().ship(order), new NotShippable(order, OrderStatus.CANCELLED));
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.orders().ship(unknown), new OrderNotFound(unknown));
  }

  @Test
  void repeatedCallWithoutAKeyDoesNotShipAReplacement() {
    ProductOptionId small = option(100, 9);
    ProductOptionId large = option(100, 9);
    Orders orders = engine.orders();
    OrderId id = orders.checkout(cart(user(200), small, 2)).orElseThrow().id();
    orders.exchange(id, ReturnedItem.toStock(small, 2), large, "before").orElseThrow();
    orders.ship(id).orElseThrow();
    orders.exchange(id, ReturnedItem.toStock(large, 1), small, "after").orElseThrow();

    assertRejected(() -> orders.ship(id), new ShipmentNeedsKey(id));

    orders.ship(id, NewShipment.ofRest(), "replacement").orElseThrow();
    assertThat(orders.ship(id).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }
}
