package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the advice of docs/guide/refunds.md for a return after a refund of an amount. */
@ExtendWith(OrderingEngineExtension.class)
final class ReturnAfterRefundTest {
  private static final Money OWED = Money.of(8_000);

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

  // tag::refundAtMost[]
  /** Takes units back, and refunds no more than {@code owed}. */
  Outcome<Refund> refundAtMost(Order order, ReturnedItem item, Money owed, String key) {
    Money offered = orders.dryRun().refundItems(order.id(), List.of(item)).orElseThrow().amount();
    Money excess = offered.compareTo(owed) > 0 ? offered.minus(owed) : Money.ZERO;
    Orders unchanged = orders.ifVersion(order.version());
    return unchanged.refundItems(order.id(), List.of(item.keep(excess)), key);
  }

  // end::refundAtMost[]

  /** Ships the table and some chairs, and refunds 2,000 for a scratch. */
  private Order scratchedTableWith(long chairs) {
    Checkout cart =
        Checkout.by(ada.id()).item(table.optionId(), 1).changeQuantity(chair.optionId(), chairs);
    OrderId id = shop.payByCard(orders.place(cart).orElseThrow().id()).id();
    orders.ship(id).orElseThrow();
    orders.refund(id, Money.of(2_000)).orElseThrow();
    return orders.find(id).orElseThrow();
  }

  private long sentToCard(Order order) {
    return shop.engine().payments().pendingRefunds(order.id()).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }

  @ParameterizedTest
  @CsvSource({"0, 8000, -2000", "1, 9000, -1000", "3, 10000, 0"})
  void plainReturnIsLimitedOnlyByThePayment(long chairs, long amount, long unallocated) {
    OrderId order = scratchedTableWith(chairs).id();
    orders.refundItems(order, List.of(table)).orElseThrow();

    ItemizedRefund note = orders.refunds(order).get(1);
    assertThat(note.amount()).isEqualTo(Money.of(amount));
    assertThat(note.unallocated()).isEqualTo(Money.of(unallocated));
  }

  @Test
  void keepWithoutADryRunDeductsTwice() {
    OrderId order = scratchedTableWith(0).id();
    Refund refund = orders.refundItems(order, List.of(table.keep(Money.of(2_000)))).orElseThrow();
    assertThat(refund.amount()).isEqualTo(Money.of(6_000));
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 3})
  void tableIsRefundedOnceWhateverTheCustomerKeeps(long chairs) {
    Order order = scratchedTableWith(chairs);
    assertThat(refundAtMost(order, table, OWED, "table").orElseThrow().amount()).isEqualTo(OWED);
    assertThat(sentToCard(order)).isEqualTo(10_000);
  }

  @Test
  void laterReturnNeedsARefundOfTheDifference() {
    Order order = scratchedTableWith(3);
    refundAtMost(order, table, OWED, "table").orElseThrow();

    Order current = orders.find(order.id()).orElseThrow();
    Money owed = Money.of(3_000);
    Money refunded = refundAtMost(current, chair, owed, "chairs").orElseThrow().amount();
    assertThat(refunded).isEqualTo(Money.of(1_000));
    orders.refund(order.id(), owed.minus(refunded), "chairs").orElseThrow();
    assertThat(sentToCard(order)).isEqualTo(13_000);
  }

  @Test
  void returnIsRejectedAfterAnotherRefund() {
    Order order = scratchedTableWith(3);
    orders.refund(order.id(), Money.of(500)).orElseThrow();

    assertThat(refundAtMost(order, table, OWED, "table").rejection())
        .containsInstanceOf(OrderChanged.class);
    assertThat(sentToCard(order)).isEqualTo(2_500);
  }
}
