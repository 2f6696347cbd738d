package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Tests a new shop's first payments, each of which tries to insert the refund tracking setting. */
@Tag("everything")
class JoinedFirstPaymentsTest {
  private TransactionalShopFixture shop;

  private List<Order> openWithOrders(DatabaseKind kind, int count) {
    shop = new TransactionalShopFixture(kind);
    assertThat(settings(shop)).isEmpty();
    return Stream.generate(() -> Checkout.by(shop.user(0)).item(shop.option(1).id(), 1))
        .limit(count)
        .map(cart -> shop.engine.orders().place(cart).orElseThrow())
        .toList();
  }

  @AfterEach
  void close() {
    shop.close();
  }

  private static Order pay(OrderingEngine engine, Order order) {
    PaymentEvent payment = PaymentEvent.received("pi_" + order.id(), order.toPay());
    return engine.payments().record(order.id(), payment).orElseThrow();
  }

  @OnEachDatabase
  void concurrentPaymentsSucceedWithoutRetries(DatabaseKind kind) {
    List<Order> orders = openWithOrders(kind, 4);
    var snapshots = new Phaser(orders.size());

    List<Order> paid =
        ConcurrentCallers.run(
            orders.size(),
            i ->
                shop.after(
                    snapshots::arriveAndAwaitAdvance, () -> pay(shop.engine, orders.get(i))));

    assertThat(paid).map(order -> order.toPay().amount()).containsOnly(0L);
    assertThat(settings(shop)).map(SettingRow::name).containsExactly("refund tracking");
  }

  @OnEachDatabase
  void settingThatIsNewerThanTheSnapshotIsKeptAndAppliesToTheNextCommand(DatabaseKind kind) {
    List<Order> orders = openWithOrders(kind, 2);
    Order second = orders.get(1);
    List<SettingRow> stored = new ArrayList<>();

    shop.after(
        () -> {
          pay(shop.otherProcess, orders.get(0));
          stored.addAll(settings(shop));
        },
        () -> shop.engine.orders().cancel(pay(shop.engine, second).id()).orElseThrow());

    assertThat(shop.engine.payments().pendingRefunds(second.id()))
        .map(PendingRefund::amount)
        .containsExactly(second.toPay());
    assertThat(settings(shop)).hasSize(1).isEqualTo(stored);
  }

  /** Returns the settings without the shop's switches. */
  private static List<SettingRow> settings(TransactionalShopFixture shop) {
    return shop.rows(Table.SETTINGS).stream()
        .filter(row -> row.id() < SettingRow.FIRST_SWITCH)
        .toList();
  }
}
