package io.orderingengine.jdbi.joined;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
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

      shop.otherProcess
          .orders()
          .grantRefund(order, NewRefund.empty().items(one), newKey())
          .orElseThrow();

      List<CreditNote> seen =
          shop.inTransaction(
              () -> {
                shop.engine
                    .orders()
                    .grantRefund(order, NewRefund.empty().items(one), newKey())
                    .orElseThrow();
                return TestReads.creditNotes(shop.engine, order);
              });

      assertThat(TestReads.creditNotes(shop.otherProcess, order))
          .isEqualTo(seen)
          .map(note -> TestReads.charges(note))
          .containsExactly(Money.of(3), Money.of(4));
      assertThat(shop.otherProcess.audit().drifts()).isEmpty();
    }
  }
}
