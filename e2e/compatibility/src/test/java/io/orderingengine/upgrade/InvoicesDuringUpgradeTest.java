package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Clock;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests write-offs, waivers, transfers and returns while a version 8 process runs. */
@Tag("everything")
class InvoicesDuringUpgradeTest {
  private ReleasedJarsClassLoader classes;
  private CardShopDriver older;
  private PaymentsApiShopDriver newer;
  private Orders orders;

  @BeforeEach
  void start() throws Exception {
    DataSource database = DatabaseKind.H2.newDatabase();
    Clock clock = Clock.fixed(SampleShopData.OPENED, ZoneOffset.UTC);
    classes = new ReleasedJarsClassLoader(CompatibleRelease.VERSION_8.folder);
    older = classes.start(PaymentsApiShopDriver.class, database, clock, true);
    newer = new PaymentsApiShopDriver(database, clock, true);
    orders = newer.engine.orders();
  }

  @AfterEach
  void stop() throws IOException {
    newer.close();
    older.close();
    classes.close();
  }

  @Test
  void onlyVersion9EndsAWriteOff() {
    OrderId order = invoice();
    newer.engine.payments().writeOff(order).orElseThrow();
    assertThat(outstandingAfterShippingAgain(order, older)).isZero();
    assertThat(outstandingAfterShippingAgain(order, newer)).isEqualTo(CardShopDriver.PRICE);
    assertThat(older.drifts()).isEmpty();
    assertThat(newer.drifts()).isEmpty();
  }

  @Test
  void version8ReadsTransfersWaiversAndReturns() {
    OrderId waived = OrderId.of(older.place());
    OrderId reduced = invoice();
    orders.waive(waived, "all").orElseThrow();
    orders.waive(reduced, Money.of(300), "part").orElseThrow();
    orders.returnAllUnpaid(invoice()).orElseThrow();
    newer.engine.balances().transfer(user(), user(), Money.of(5), "gift").orElseThrow();

    older.ship(waived.value());
    older.deliverEvents();
    assertThat(older.toPay(waived.value())).isZero();
    assertThat(older.toPay(reduced.value())).isEqualTo(CardShopDriver.PRICE - 300);
    assertThat(older.drifts()).isEmpty();
  }

  private UserId user() {
    NewUser bob = NewUser.named("Bob").openingBalance(Money.of(5));
    return newer.engine.users().register(bob).orElseThrow().id();
  }

  private OrderId invoice() {
    OrderId order = OrderId.of(older.place());
    orders.acceptUnpaid(order).orElseThrow();
    return orders.ship(order).orElseThrow().id();
  }

  private long outstandingAfterShippingAgain(OrderId order, CardShopDriver shop) {
    shop.voidLastShipment(order.value());
    shop.ship(order.value());
    return orders.account(order).orElseThrow().outstanding().amount();
  }
}
