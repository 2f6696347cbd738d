package io.orderingengine.contract.storage;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.OrderFactRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@link StoreQueries#ofOrders} on every table that holds parts of orders. */
@Tag("storage")
abstract class OrderPartsContract extends StoreContract {
  private static final long UNKNOWN_ORDER = 987_654_321;

  @SuppressWarnings("unchecked") // the filter checks the row type
  private static Stream<Table<? extends OrderFactRow>> tables() {
    return Table.WITH_ID.stream()
        .filter(table -> OrderFactRow.class.isAssignableFrom(table.rowType()))
        .map(table -> (Table<? extends OrderFactRow>) table);
  }

  /**
   * Writes rows into every table, and returns their orders. Two engines with different id ranges
   * take turns, so that the ids do not follow the order of insertion.
   */
  private List<OrderId> trade(OrderingEngine other, String name) {
    UserId ada = user(0);
    ProductOptionId mug = option(1_190, 20);
    OrderId replaced = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    ProductOptionId book = option(1_070, 5);
    Checkout cart =
        cart(ada, mug, 4)
            .item(book, 1)
            .addFee(Money.of(595))
            .metadata("city", "Leeds")
            .tax(TaxRates.percentIncluded(19).percentFor(book, 7))
            .replacing(replaced);
    OrderId sold = engine.orders().place(cart).orElseThrow().id();
    other.payments().open(sold, name + " first").orElseThrow();
    engine.payments().open(sold, name + " second").orElseThrow();
    receive(other, sold, name + " first", 100);
    TestPayments.payByCard(engine, sold, name + " second");
    ProductOptionId cup = option(1_190, 5);
    ReturnedItem returned = ReturnedItem.toStock(mug, 1).fromCustomer();
    for (OrderingEngine each : List.of(other, engine)) {
      Orders orders = each.orders().withReason("asked for");
      String key = name + (each == engine);
      orders.ship(sold, NewShipment.of(mug, 2), "parcel " + key).orElseThrow();
      orders.exchange(sold, returned, cup, "swap " + key).orElseThrow();
      orders.grantRefund(sold, NewRefund.empty().item(returned), newKey()).orElseThrow();
      orders.asStoreCredit().refundGoodwill(sold, Money.of(10)).orElseThrow();
    }
    engine.orders().grantRefund(sold, NewRefund.empty().remainingFee(), name).orElseThrow();

    OrderId invoice = engine.orders().place(cart(ada, mug, 1)).orElseThrow().id();
    engine.orders().acceptUnpaid(invoice).orElseThrow();
    for (OrderingEngine each : List.of(other, engine)) {
      String key = "invoice " + name + (each == engine);
      long parcel = each.orders().ship(invoice, NewShipment.ofRest(), key).orElseThrow().id();
      each.payments().writeOff(invoice).orElseThrow();
      each.orders().voidShipment(invoice, parcel).orElseThrow();
    }
    return List.of(replaced, sold, invoice, editOrderWithTwoCoupons());
  }

  @Test
  void rowsOfTheGivenOrdersAreOrderedByIdWithinEachOrder() {
    List<Long> wanted = new ArrayList<>(List.of(UNKNOWN_ORDER));
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      trade(other, "a").forEach(order -> wanted.add(order.value()));
      trade(other, "unwanted");
      trade(other, "b").forEach(order -> wanted.add(order.value()));
    }
    reopen();
    assertThat(tables()).allSatisfy(table -> assertRowsOf(table, wanted));
  }

  private <R extends OrderFactRow> void assertRowsOf(Table<R> table, List<Long> orders) {
    List<R> all = StoreInvariants.rows(store.queries(), table);
    List<R> expected = all.stream().filter(row -> orders.contains(row.orderId())).toList();
    assertThat(expected).as("the test's rows of %s", table).isNotEmpty().isNotEqualTo(all);

    List<R> found = store.queries().ofOrders(table, RowIds.of(orders, Long::longValue));

    assertThat(byOrder(found)).as("rows of %s", table).isEqualTo(byOrder(expected));
  }

  private static <R extends OrderFactRow> Map<Long, List<R>> byOrder(List<R> rows) {
    return rows.stream().collect(Collectors.groupingBy(OrderFactRow::orderId));
  }

  @Test
  void noRowsAreReturnedWithoutIds() {
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      trade(other, "a");
    }
    reopen();
    assertThat(tables())
        .isNotEmpty()
        .allSatisfy(table -> assertThat(store.queries().ofOrders(table, RowIds.none())).isEmpty());
  }
}
