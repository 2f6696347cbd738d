package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests the lines of a refund in the application's transaction. */
@Tag("everything")
class JoinedRefundLinesTest {
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL})
  void transactionSeesAndCommitsItsRefundLines(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      ProductOptionId mug = shop.option(9).id();
      Checkout cart = Checkout.by(shop.user(999)).item(mug, 2).addCharge(mug, Money.of(7));
      OrderId order = shop.otherProcess.orders().checkout(cart).orElseThrow().id();
      List<ReturnedItem> one = List.of(ReturnedItem.toStock(mug, 1));

      shop.otherProcess.orders().refundItems(order, one).orElseThrow();

      List<ItemizedRefund> seen =
          shop.inTransaction(
              () -> {
                shop.engine.orders().refundItems(order, one).orElseThrow();
                return shop.engine.orders().refunds(order);
              });

      assertThat(shop.otherProcess.orders().refunds(order))
          .isEqualTo(seen)
          .extracting(ItemizedRefund::charges)
          .containsExactly(Money.of(3), Money.of(4));
      assertThat(shop.otherProcess.audit().drifts()).isEmpty();
    }
  }
}
