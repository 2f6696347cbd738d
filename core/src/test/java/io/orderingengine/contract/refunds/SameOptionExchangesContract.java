package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.ShipmentItem;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exchanges that add no unit: for the same option, or under one purchase limit. */
abstract class SameOptionExchangesContract extends AbstractInvoiceContract {
  private int keys;

  private Outcome<Order> exchange(ReturnedItem returned, ProductOptionId replacement) {
    return engine.orders().exchange(order, returned, replacement, "exchange " + keys++);
  }

  private Shipment shipRest() {
    return engine.orders().ship(order, NewShipment.ofRest(), "parcel " + keys++).orElseThrow();
  }

  @Tag("storage")
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void brokenOrLostUnitsAreReplacedByTheSameOption(long units) {
    received("c", 1_000);
    shipRest();
    Order replaced = exchange(ReturnedItem.discarded(mug, units), mug).orElseThrow();

    assertThat(replaced.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.catalog().stockLevel(mug))
        .contains(new StockLevel(mug, 9_998, units, 9_998 - units, 0));
    assertThat(shipRest().items()).containsExactly(new ShipmentItem(mug, units));
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(pendingRefunds()).containsExactly("c 1000");
  }

  @Test
  void unitThatGoesBackToStockCanBeItsOwnReplacement() {
    ProductOptionId last = option(100, 1);
    accept(cart(ada, last, 1));
    shipRest();
    assertRejected(
        () -> exchange(ReturnedItem.discarded(last, 1), last), new OutOfStock(last, 1, 0));
    exchange(ReturnedItem.toStock(last, 1), last).orElseThrow();
    assertThat(engine.catalog().stockLevel(last)).contains(new StockLevel(last, 1, 1, 0, 0));
  }

  @Test
  void optionThatIsOffSaleReplacesOnlyItself() {
    ProductOptionId cup = option(100, 5);
    accept(cart(ada, mug, 1).item(cup, 1));
    shipRest();
    engine.catalog().setForSale(mug, false).orElseThrow();
    assertRejected(() -> exchange(ReturnedItem.discarded(cup, 1), mug), new NotForSale(mug));
    assertThat(exchange(ReturnedItem.discarded(mug, 1), mug).isAccepted()).isTrue();
  }

  @Test
  void shipmentListsEachOptionOnce() {
    ProductOptionId large = option(500, 5);
    accept(cart(ada, mug, 1).item(large, 1));
    exchange(ReturnedItem.toStock(mug, 1), large).orElseThrow();
    Shipment parcel = shipRest();
    assertThat(parcel.items()).containsExactly(new ShipmentItem(large, 2));
    assertThat(engine.orders().details(order).orElseThrow().shipments()).containsExactly(parcel);
  }

  @Tag("storage")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void changeOfSizeIgnoresALimitThatWasLoweredOrAddedLater(boolean wasLimited) {
    ProductOptionId medium = option(100, 9);
    ProductOptionId large = option(100, 9);
    if (wasLimited) {
      engine.catalog().limitPerCustomer(List.of(medium, large), 2).orElseThrow();
    }
    accept(cart(ada, medium, 2));
    engine.catalog().limitPerCustomer(List.of(medium, large), 1).orElseThrow();

    exchange(ReturnedItem.toStock(medium, 2), large).orElseThrow();
    exchange(ReturnedItem.discarded(large, 1), large).orElseThrow();
    assertThat(engine.orders().quotePlace(cart(ada, large, 1)).problems())
        .hasSize(wasLimited ? 1 : 0);
    cancel();
    accept(cart(ada, large, 1));
    assertRejected(
        () -> engine.orders().place(cart(ada, medium, 1)), new CustomerLimitReached(medium, 1, 0));
  }

  @Test
  void parcelThatLeftBeforeTheExchangeIsRecordedAsTheRejectionAdvises() {
    ProductOptionId large = option(500, 5);
    received("c", 1_000);
    exchange(ReturnedItem.toStock(mug, 2), large).orElseThrow();
    NewShipment gone = NewShipment.of(mug, 2).alreadyLeft();
    assertThat(engine.orders().ship(order, gone, "gone").rejection().orElseThrow().message())
        .contains("exchange the replacement back");

    exchange(ReturnedItem.toStock(large, 2), mug).orElseThrow();
    engine.orders().ship(order, gone, "gone").orElseThrow();
    assertThat(current().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(List.of(stock(mug), stock(large))).containsExactly(9_998L, 5L);
  }

  @Test
  void exchangeLeavesAnInvoiceWrittenOff() {
    accept(cart(ada, mug, 2));
    shipRest();
    engine.payments().writeOff(order).orElseThrow();

    exchange(ReturnedItem.toStock(mug, 1), option(500, 5)).orElseThrow();
    assertThat(outstanding()).isZero();
    Shipment replacement = shipRest();
    assertThat(outstanding()).isZero();
    engine.orders().voidShipment(order, replacement.id()).orElseThrow();
    assertThat(outstanding()).isEqualTo(1_000);
  }

  private long outstanding() {
    return engine.orders().account(order).orElseThrow().outstanding().amount();
  }
}
