package io.orderingengine.contract.storage;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.order.OrderStatus.PAID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the engine handles imported rows that differ from the rows it would write itself. */
abstract class ImportedRowsContract extends StoreContract {
  /** A store that splits each new order item into one row per unit. */
  private final class ItemSplittingStore extends ForwardingStore {
    ItemSplittingStore() {
      super(store);
    }

    @Override
    public void commit(Changes changes) {
      Changes split = changes.withoutInserts(Table.ORDER_ITEMS);
      for (OrderItemRow item : changes.inserts(Table.ORDER_ITEMS)) {
        for (int i = 0; i < item.quantity(); i++) {
          split = split.with(Table.ORDER_ITEMS, unit(item));
        }
      }
      super.commit(split);
    }

    private OrderItemRow unit(OrderItemRow item) {
      return ColumnValues.row(
          Table.ORDER_ITEMS,
          reserveIds(1),
          item.orderId(),
          item.productDetailId(),
          item.unitPrice(),
          1,
          0,
          0,
          0,
          item.createdAt(),
          item.modifiedAt());
    }
  }

  private Order orderWithThreeItemsOf(ProductOptionId option) {
    Checkout cart = cart(user(100), option, 3);
    Order order = engine(new ItemSplittingStore(), clock).orders().checkout(cart).orElseThrow();
    reopen();
    return order;
  }

  @Test
  void shipmentCanSpanSeveralItemsOfSameOption() {
    ProductOptionId red = option(10, 5);
    OrderId order = orderWithThreeItemsOf(red).id();

    engine.orders().ship(order, NewShipment.of(red, 2), "box").orElseThrow();

    assertThat(engine.catalog().stockLevel(red).orElseThrow().reserved()).isOne();
  }

  @Test
  void shopKeepsAtMostTheValueOfOneOfSeveralItemsOfSameOption() {
    ProductOptionId red = option(10, 5);
    OrderId order = orderWithThreeItemsOf(red).id();
    List<ReturnedItem> two =
        List.of(ReturnedItem.discarded(red, 1).keep(Money.of(15)), ReturnedItem.toStock(red, 1));

    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(two), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(10));
  }

  @Test
  void refundCanSpanSeveralItemsOfSameOption() {
    ProductOptionId red = option(10, 5);
    Order order = orderWithThreeItemsOf(red);
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(red, 1));
    assertThat(
            engine
                .orders()
                .grantRefund(order.id(), NewRefund.empty().items(one), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(10));
    List<ReturnedItem> two = List.of(ReturnedItem.toStock(red, 1), ReturnedItem.discarded(red, 1));
    assertThat(
            engine
                .orders()
                .grantRefund(order.id(), NewRefund.empty().items(two), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(20));
    assertThat(engine.orders().find(order.id()).orElseThrow().items())
        .extracting(OrderItem::refunded)
        .containsExactly(1L, 1L, 1L);
    assertThat(stock(red)).as("units in stock").isEqualTo(4);
  }

  /** Some shops use Snowflake ids. A store may refuse them only by inheriting the default. */
  @Test
  void importedRowsCanHaveSnowflakeIdsUnlessTheStoreRefusesThem() throws NoSuchMethodException {
    long id = 1L << 61;
    if (store.getClass().getMethod("reserveIdsUpTo", long.class).isDefault()) {
      assertThatThrownBy(() -> store.reserveIdsUpTo(id))
          .isInstanceOf(UnsupportedOperationException.class);
    } else {
      importedRowsInDifferentTablesCanShareAnId(id);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {3, 1_000_000})
  void importedRowsInDifferentTablesCanShareAnId(long id) {
    store.reserveIdsUpTo(id);
    store.reserveIdsUpTo(id);
    Instant then = START.minus(400, ChronoUnit.DAYS);
    var user = new UserRow(id, "Ada", null, null, then, then);
    var product = new ProductRow(id, "Acme", "Mug", null, then, then);
    var option =
        ColumnValues.row(Table.PRODUCT_OPTIONS, id, id, "red", 10, 5, true, null, then, then);
    var order =
        ColumnValues.row(
            Table.ORDERS, id, id, null, then, PAID, 10, 0, 10, null, null, 1, then, then);
    store.commit(
        Changes.builder()
            .insert(Table.USERS, user)
            .insert(Table.BALANCES, new BalanceRow(id, id, 90, then, then))
            .insert(Table.PRODUCTS, product)
            .insert(Table.PRODUCT_OPTIONS, option)
            .insert(
                Table.STOCK_ADJUSTMENTS, new StockAdjustmentRow(id, id, 6, then, null, null, null))
            .insert(Table.ORDERS, order)
            .insert(
                Table.ORDER_ITEMS,
                ColumnValues.row(Table.ORDER_ITEMS, id, id, id, 10, 1, 0, 0, 0, then, then))
            .insert(
                Table.PAYMENTS,
                new PaymentRow(id, id, PaymentStatus.PAID, 10, then, null, then, then))
            .insert(
                Table.BALANCE_HISTORIES,
                new BalanceHistoryRow(id, id, null, -10, BalanceEntryType.USE, then, id, null))
            .insert(
                Table.BALANCE_HISTORIES,
                new BalanceHistoryRow(
                    id - 1, id, null, 100, BalanceEntryType.TOP_UP, then, null, null))
            .insert(Table.EVENTS, EventRow.about(id, EventType.ORDER_PAID, id, id, 10, 1, then))
            .build());
    assertThat(store.reserveIds(1)).as("the next id").isGreaterThan(id);
    reopen();

    UserId ada = UserId.of(id);
    ProductOptionId red = ProductOptionId.of(id);
    Order next = engine.orders().checkout(cart(ada, red, 2)).orElseThrow();
    assertThat(next.id().value()).as("the id of the next order").isGreaterThan(id);
    assertThat(
            engine.orders().forUser(ada).page(OrderQuery.all(), PageRequest.oldestFirst(5)).items())
        .extracting(Order::id)
        .containsExactly(OrderId.of(id), next.id());
    engine.orders().cancel(OrderId.of(id)).orElseThrow();
    assertThat(stock(red)).as("units in stock").isEqualTo(4);
    assertThat(store.queries().chunk(Table.ORDERS, 0, 5)).hasSize(2);
    assertThat(engine.audit().drifts()).isEmpty();
  }

  @Test
  void failedUserEventDoesNotBlockEventsOfOtherEntitiesWithSameId() {
    List<EventType> types =
        List.of(EventType.USER_REGISTERED, EventType.PRODUCT_ADDED, EventType.ORDER_PAID);
    Changes.Builder copied = Changes.builder();
    for (EventType type : types) {
      long version = type == EventType.ORDER_PAID ? 1 : 0;
      copied.insert(
          Table.EVENTS,
          EventRow.about(store.reserveIds(1), type, 1, 0, 0, version, clock.instant()));
    }
    store.commit(copied.build());
    List<EventType> delivered = new CopyOnWriteArrayList<>();
    Delivery withoutUsers =
        Delivery.to(
            event -> {
              if (event.type() == EventType.USER_REGISTERED) {
                throw new IllegalStateException("the other system knows no users");
              }
              delivered.add(event.type());
            });
    deliverDespiteFailures(withoutUsers);
    deliverDespiteFailures(withoutUsers);
    assertThat(delivered)
        .as("events of the product and the order")
        .containsExactlyInAnyOrder(EventType.PRODUCT_ADDED, EventType.ORDER_PAID);

    var delayed = engine.events().delayed(PageRequest.newestFirst(1)).items().get(0);
    assertThat(delayed.subjectId()).isEqualTo(1);
    assertThat(engine.events().retry(delayed)).isTrue();
    List<OrderingEvent> left = new ArrayList<>();
    TestMaintenance.deliverEvents(engine, Delivery.to(left::add));
    assertThat(left).extracting(OrderingEvent::type).containsExactly(EventType.USER_REGISTERED);
  }
}
