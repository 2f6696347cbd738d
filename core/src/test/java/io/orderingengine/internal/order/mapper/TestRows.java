package io.orderingengine.internal.order.mapper;

import static io.orderingengine.order.OrderStatus.PLACED;
import static io.orderingengine.order.ReturnedItem.toStock;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.IdGenerator;
import io.orderingengine.internal.engine.command.LaterReads;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.TestLedgers;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.RefundParts;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.internal.order.model.Shipments;
import io.orderingengine.internal.order.model.WriteOffs;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The rows of an order for three mugs at 1,000 each. Each change is decoded from the rows, encoded
 * again, and checked to survive that round trip.
 */
final class TestRows {
  static final long ORDER = 1;
  static final long MUG_LINE = 2;
  static final ProductOptionId MUG = ProductOptionId.of(10);
  static final ProductOptionId CUP = ProductOptionId.of(30);
  static final String CARD = "pi_1";
  static final Instant PLACED_AT = Instant.parse("2026-03-02T11:30:00Z");
  static final Instant NOW = PLACED_AT.plusSeconds(60);

  private final Ids ids = new Ids();
  private final List<ShipmentItemRow> shipmentRows = new ArrayList<>();
  private final List<ItemExchangeRow> exchangeRows = new ArrayList<>();
  private OrderRow order =
      row(
          OrderRow.class,
          Map.of(
              "id",
              ORDER,
              "status",
              PLACED,
              "totalAmount",
              3_000L,
              "paymentAmount",
              3_000L,
              "expiresAt",
              PLACED_AT.plusSeconds(1_800),
              "ownDiscount",
              0L));
  private List<OrderItemRow> items =
      List.of(
          row(
              OrderItemRow.class,
              Map.of(
                  "id",
                  MUG_LINE,
                  "orderId",
                  ORDER,
                  "productDetailId",
                  MUG.value(),
                  "unitPrice",
                  1_000L,
                  "quantity",
                  3L)));
  private PaymentRow payment =
      new PaymentRow(3, ORDER, PaymentStatus.PENDING, 3_000, null, null, PLACED_AT, PLACED_AT);
  private PaymentLedger ledger = TestLedgers.empty(NOW);

  private TestRows() {}

  static TestRows placed() {
    return new TestRows();
  }

  static TestRows paidByCard() {
    return placed().receive(CARD, 3_000);
  }

  TestRows receive(String paymentId, long total) {
    return change(o -> o.record(PaymentEvent.received(paymentId, Money.of(total))));
  }

  TestRows chargeBack(long amount) {
    return change(o -> o.record(PaymentEvent.reversed(CARD, "dp_1", Money.of(amount))));
  }

  TestRows ship() {
    return change(SalesOrder::ship);
  }

  TestRows refund(long amount) {
    return change(o -> o.refundGoodwill(Money.of(amount)));
  }

  TestRows takeBack(ReturnedItem item) {
    return change(o -> o.grantRefund(NewRefund.empty().item(item), new RefundParts(0, List.of())));
  }

  TestRows exchangeMugsForCups(long units) {
    return change(
        o -> o.exchange(toStock(MUG, units), CUP, new RefundParts(0, List.of()), ids::next));
  }

  TestRows change(Function<SalesOrder, Rejection> verb) {
    ledger = TestLedgers.after(ledger, NOW);
    List<ShipmentItemRow> shipped = rows().shipmentItems(id -> shipmentRows);
    var shipments = new Shipments(shipped.stream().map(ShippingEncoding::line).toList());
    var change = new SalesOrder(facts(), shipments, WriteOffs.NONE, List.of(), ledger, null, null);
    assertThat(verb.apply(change)).as("rejection").isNull();
    change.settle(/* asCredit= */ false, () -> 0);
    writeGoods(change, shipped);
    writeOrder(change.facts());
    // The stored lastDeduction is exact only once nothing is left to pay.
    assertThat(facts())
        .usingRecursiveComparison()
        .ignoringFields("refunds.lastDeduction", "funding.chosenBalancePart")
        .isEqualTo(change.facts());
    return this;
  }

  private void writeGoods(SalesOrder change, List<ShipmentItemRow> shipped) {
    var context = new DecisionContext(new OnlyCups(), new LaterReads(), NOW, ids, false);
    items = new GoodsWriter(rows(), change, context).write(shipped, item -> null);
    Changes changes = Decision.accept(context, "written", 0).changes();
    exchangeRows.addAll(changes.inserts(Table.ITEM_EXCHANGES));
    shipmentRows.addAll(changes.inserts(Table.SHIPMENT_ITEMS));
    changes
        .updates(Table.SHIPMENT_ITEMS)
        .forEach(update -> shipmentRows.set(shipmentRows.indexOf(update.before()), update.after()));
  }

  private void writeOrder(OrderFacts facts) {
    Long outside = FundingEncoding.outsideAmount(facts, ledger);
    Long openPayments = ClosedMarkEncoding.encode(0, facts, outside, false);
    var books = new OrderRowEncoder.Bookkeeping(outside, openPayments, null, 0, NOW);
    order = OrderRowEncoder.order(order, facts, books, order.version() + 1);
    payment = OrderRowEncoder.payment(payment, facts, NOW);
  }

  /** Overwrites a column of the order's row, as a checkout or another version would. */
  TestRows withColumn(String name, Object value) {
    order = with(order, name, value);
    return this;
  }

  TestRows withPaymentStatus(PaymentStatus status) {
    payment = payment.with(status, payment.paidAt(), NOW);
    return this;
  }

  OrderRows rows() {
    return new OrderRows(order, items, payment);
  }

  OrderRow order() {
    return order;
  }

  OrderItemRow mugs() {
    return items.get(0);
  }

  List<ShipmentItemRow> shipmentRows() {
    return shipmentRows;
  }

  List<ItemExchangeRow> exchangeRows() {
    return exchangeRows;
  }

  List<Exchange> exchanges() {
    return ExchangeEncoding.decode(rows(), exchangeRows);
  }

  OrderFacts facts() {
    return OrderDecoder.decode(rows(), exchanges()).with(ledger);
  }

  /** Returns a row with these columns. Others are zero, false or null, or the time of the order. */
  static <R extends Record> R row(Class<R> type, Map<String, Object> columns) {
    Map<Object, Object> defaults =
        Map.of(
            long.class,
            0L,
            boolean.class,
            false,
            "orderDate",
            PLACED_AT,
            "createdAt",
            PLACED_AT,
            "modifiedAt",
            PLACED_AT);
    return create(
        type,
        each ->
            columns.getOrDefault(
                each.getName(),
                defaults.getOrDefault(each.getName(), defaults.get(each.getType()))));
  }

  private static OrderRow with(OrderRow row, String name, Object value) {
    return create(
        OrderRow.class,
        each -> each.getName().equals(name) ? value : each.getAccessor().invoke(row));
  }

  private interface ColumnValues {
    Object of(RecordComponent column) throws ReflectiveOperationException;
  }

  private static <R extends Record> R create(Class<R> type, ColumnValues values) {
    RecordComponent[] columns = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(columns).map(RecordComponent::getType).toArray(Class<?>[]::new);
    try {
      List<Object> arguments = new ArrayList<>();
      for (RecordComponent column : columns) {
        arguments.add(values.of(column));
      }
      return type.getConstructor(types).newInstance(arguments.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /** Counts from 100. */
  private static final class Ids implements IdGenerator {
    private long next = 100;

    @Override
    public long next() {
      return next++;
    }

    @Override
    public boolean hasIssued(long id) {
      return true;
    }

    @Override
    public String key(long id) {
      return "key-" + id;
    }
  }

  /** Supplies the option whose name a replacement item copies. */
  private static final class OnlyCups implements Rows {
    @Override
    @SuppressWarnings("unchecked")
    public <R extends Row> R find(Table<R> table, long id) {
      assertThat(table).isEqualTo(Table.PRODUCT_OPTIONS);
      return (R) row(ProductOptionRow.class, Map.of("id", id, "itemName", "Cup"));
    }

    @Override
    public <R> R find(UniqueKey<R> key) {
      return null;
    }
  }
}
