package io.orderingengine.jdbi.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Edit;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Tests edits in the application's transactions. */
@Tag("everything")
class JoinedEditsTest {
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  void fortyCustomersSwapInBothDirectionsAndPayWithoutADeadlock(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind, Duration.ofMinutes(1), store -> store)) {
      List<ProductOptionId> sizes = List.of(shop.option(99).id(), shop.option(99).id());
      List<OrderId> ids =
          IntStream.range(0, 40)
              .mapToObj(i -> Checkout.by(shop.user(9_999)).item(sizes.get(i % 2), 1))
              .map(cart -> shop.otherProcess.orders().checkout(cart).orElseThrow().id())
              .toList();

      List<Order> edited =
          ConcurrentCallers.run(
              ids.size(),
              i -> {
                NewEdit swap =
                    NewEdit.empty()
                        .remove(sizes.get(i % 2), 1)
                        .add(sizes.get(1 - i % 2), 1)
                        .addFee(Money.of(5));
                PaymentEvent paid = PaymentEvent.received("card-" + i, Money.of(5));
                shop.inTransaction(
                    () -> shop.engine.orders().edit(ids.get(i), swap, "edit-" + i).orElseThrow());
                return shop.inTransaction(
                    () -> shop.engine.payments().record(ids.get(i), paid).orElseThrow());
              });

      assertThat(edited).extracting(Order::state).containsOnly(OrderState.AWAITING_SHIPMENT);
      assertThat(shop.rows(Table.ORDER_EDITS))
          .hasSize(40)
          .allMatch(edit -> edit.state() == Edit.State.APPLIED);
      assertThat(shop.otherProcess.audit().drifts()).isEmpty();
    }
  }
}
