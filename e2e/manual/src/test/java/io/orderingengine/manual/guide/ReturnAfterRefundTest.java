package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice of docs/guide/refunds.md for a return after a reduction or a plain refund. */
@ExtendWith(OrderingEngineExtension.class)
final class ReturnAfterRefundTest {

  private final TestShop shop;
  private final Orders orders;
  private final User ada;
  private final ReturnedItem table;
  private final ReturnedItem chair;

  ReturnAfterRefundTest(TestShop shop) {
    this.shop = shop;
    orders = shop.engine().orders();
    ada = shop.user("Ada", 0);
    table = ReturnedItem.toStock(shop.product("Table", 10_000, 1).id(), 1);
    chair = ReturnedItem.toStock(shop.product("Chair", 1_000, 3).id(), 3);
  }

  /** Ships the table and some chairs, and refunds 2,000 for a scratch. */
  private Order scratchedTableWith(long chairs) {
    Checkout cart =
        Checkout.by(ada.id()).item(table.optionId(), 1).changeQuantity(chair.optionId(), chairs);
    OrderId id = shop.payByCard(orders.place(cart).orElseThrow().id()).id();
    orders.ship(id).orElseThrow();
    orders.refundGoodwill(id, Money.of(2_000)).orElseThrow();
    return orders.find(id).orElseThrow();
  }

  private long sentToCard(Order order) {
    return shop.engine().payments().pendingRefunds(order.id()).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }

  @ParameterizedTest
  @CsvSource({"0, 8000, -2000", "1, 9000, -1000", "3, 10000, 0"})
  void plainReturnIsLimitedOnlyByThePayment(long chairs, long amount, long adjustment) {
    OrderId order = scratchedTableWith(chairs).id();
    orders
        .grantRefund(order, NewRefund.empty().item(table), UUID.randomUUID().toString())
        .orElseThrow();

    CreditNote note = orders.details(order).orElseThrow().creditNotes().get(1);
    assertThat(note.amount()).isEqualTo(Money.of(amount));
    assertThat(
            note.lines().stream()
                .filter(line -> line.type() == CreditNoteLine.Type.ADJUSTMENT)
                .mapToLong(line -> line.amount().amount())
                .sum())
        .isEqualTo(adjustment);
  }

  @Test
  void keepAppliesAfterTheLimit() {
    OrderId order = scratchedTableWith(0).id();
    Refund refund =
        orders
            .grantRefund(
                order,
                NewRefund.empty().item(table.keep(Money.of(500))),
                UUID.randomUUID().toString())
            .orElseThrow();
    assertThat(refund.amount()).isEqualTo(Money.of(7_500));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 3})
  void tableIsRefundedOnceWhateverTheCustomerKeeps(long chairs) {
    ProductOptionId tableId = shop.product("Oak table", 11_900, 1).id();
    Checkout cart =
        Checkout.by(ada.id())
            .item(tableId, 1)
            .changeQuantity(chair.optionId(), chairs)
            .addFee(Money.of(595));
    Order paid = shop.payByCard(orders.place(cart).orElseThrow().id());
    OrderId orderId = orders.ship(paid.id()).orElseThrow().id();

    // tag::reduction[]
    NewRefund scratch = NewRefund.empty().addReduction(tableId, Money.of(2_000));
    orders.grantRefund(orderId, scratch, orderId + "/scratch-1").orElseThrow();

    NewRefund faulty = NewRefund.empty().item(ReturnedItem.discarded(tableId, 1)).remainingFee();
    Refund refund = orders.grantRefund(orderId, faulty, orderId + "/return-1").orElseThrow();
    // end::reduction[]

    assertThat(refund.amount()).isEqualTo(Money.of(9_900 + 595));
    assertThat(sentToCard(paid)).isEqualTo(11_900 + 595);
  }
}
