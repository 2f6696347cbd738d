package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL_PLAIN_URL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Refund;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Tag;

/** Tests the replay of a command that another process has run since the transaction's snapshot. */
@Tag("everything")
class StaleReplayTest {
  @OnEachDatabase({MARIADB, MYSQL_PLAIN_URL})
  void replayedStoreCreditIsNoCardRefund(DatabaseKind kind) {
    try (var shop = new TransactionalShopFixture(kind)) {
      Checkout cart = Checkout.by(shop.user(0)).item(shop.option(1).id(), 1);
      OrderId order = shop.engine.orders().place(cart).orElseThrow().id();
      shop.engine.payments().record(order, PaymentEvent.received("c", Money.of(100))).orElseThrow();

      Refund replayed =
          shop.after(() -> credit(shop.otherProcess, order), () -> credit(shop.engine, order));

      assertThat(replayed.toBalance()).isEqualTo(Money.of(40));
    }
  }

  private static Refund credit(OrderingEngine engine, OrderId order) {
    return engine.orders().asStoreCredit().refundGoodwill(order, Money.of(40), "k").orElseThrow();
  }
}
