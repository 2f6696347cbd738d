package io.orderingengine.engine.audit;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Edit;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponProductRow;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.OrderEditRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderItemTaxRow;
import io.orderingengine.spi.OrderReplacementRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderTaxRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Corrupts each money or stock value in the store, one at a time, and checks that the audit reports
 * the corruption. The columns come from {@link Table}, so a new column fails this test. To fix
 * that, either fill the column in {@link AuditFixture} and check it in the audit, or exempt it
 * below.
 */
class AuditCorruptionTest {
  private static final Set<Table<?>> WITHOUT_MONEY_OR_STOCK =
      Set.of(Table.EVENTS, Table.EVENT_BUCKETS, Table.EVENT_DELAYS, Table.ORDER_REASONS);

  private static final String SETTING = "a setting, which no other row repeats";
  private static final String UNSOLD = "no sum counts an edit that was not applied";
  private static final String NO_AMOUNT = "no amount depends on it";

  /** The columns that the audit does not check, each with the reason. */
  private static final Map<String, String> UNCHECKED =
      Map.ofEntries(
          entry("coupon.discount_price", SETTING),
          entry("coupon.percent", SETTING),
          entry("coupon.highest_discount", SETTING),
          entry("coupon.minimum_order", SETTING),
          entry("coupon.validity_micros", SETTING),
          entry("coupon.stack_level", SETTING),
          entry("product_details.price", SETTING),
          entry("product_details.on_sale", SETTING),
          entry("product_details.per_customer", SETTING),
          entry("product_details.count_version", NO_AMOUNT),
          entry("stock_adjustment.shelf_units", "stored once, and used only by later counts"),
          entry("incoming_stock.units", "like a count, no other row can confirm it"),
          entry("write_off.amount", NO_AMOUNT),
          entry("write_off.reversals", NO_AMOUNT),
          entry("order_replacement.replacements", NO_AMOUNT),
          entry("order.version", NO_AMOUNT),
          entry("order.is_expired", NO_AMOUNT),
          entry("order.term_days", NO_AMOUNT),
          entry("repayment.attempts", NO_AMOUNT));

  private final OrderingStore shop = AuditFixture.create();

  /** The corruptions that the audit cannot detect, because the rows stay consistent. */
  private final List<Exemption> exemptions =
      List.of(
          new Exemption(
              "balance_history.transaction_type",
              "the amount's sign counts, not the direction of its type",
              corruption -> isForAnOrder(corruption.before()) == isForAnOrder(corruption.after())),
          new Exemption(
              "issued_coupon.status",
              "the databases refuse this status",
              corruption ->
                  corruption.before() == IssuedCouponStatus.ISSUED
                      && corruption.after() == IssuedCouponStatus.EXPIRED),
          new Exemption(
              "product_details.shortage",
              "a write-off lowers a shortage without a history entry",
              corruption -> hasCancelledOrder(corruption.row().id())),
          new Exemption(
              "stock_adjustment.units",
              "returns before schema version 5 have no entry, so fewer units are possible",
              corruption ->
                  ((StockAdjustmentRow) corruption.row()).orderId() != null && isLower(corruption)),
          new Exemption(
              "order.balance_amount",
              "unused if the part was chosen again, or if the balance has paid everything",
              corruption ->
                  order(corruption).order().chosenBalanceAmount() != null || isUnsplit(corruption)),
          new Exemption(
              "order.chosen_balance_amount",
              "unused if the balance has paid everything, or the order was cancelled unpaid",
              this::isUnsplit),
          new Exemption(
              "order.own_discount",
              "older orders have none, and only the sum with a coupon's discount is stored twice",
              corruption ->
                  corruption.after() == null
                      || !Objects.equals(order(corruption).order().couponId(), 0L)),
          new Exemption(
              "order_item.own_discount",
              "unused if the order has no own discount, and not stored twice beside a coupon",
              corruption -> !hasOnlyOwnDiscounts(((OrderItemRow) corruption.row()).orderId())),
          new Exemption(
              "order_item.returned",
              "no total is stored, so any part of the refunded units is possible",
              corruption ->
                  corruption.after() == null
                      || (Long) corruption.after() <= ((OrderItemRow) corruption.row()).refunded()),
          new Exemption(
              "shipment_item.quantity",
              "a voided shipment does not count",
              corruption -> ((ShipmentItemRow) corruption.row()).voidedAt() != null),
          new Exemption(
              "order.is_shared",
              "matters only once a refund is split",
              corruption ->
                  order(corruption).order().balanceAmount() == null
                      || order(corruption).order().otherRefunds() == null),
          new Exemption(
              "refund.returned_amount",
              "no total is stored, so any part of the provider's share is possible",
              corruption -> true),
          new Exemption(
              "payment.status",
              "a version 8 process stores an exchanged order as partly refunded",
              corruption ->
                  corruption.after() == PaymentStatus.PARTLY_REFUNDED
                      && ((PaymentRow) corruption.row()).orderId()
                          == rows(Table.ITEM_EXCHANGES).get(0).orderId()),
          new Exemption(
              "order_tax.percent_micros",
              "a default rate is stored once, and a millionth of a percent gives the same tax",
              corruption -> ((OrderTaxRow) corruption.row()).isDefault()),
          new Exemption(
              "order_item_tax.percent_micros",
              "an edit stores its rates once, and a millionth of a percent gives the same tax",
              corruption ->
                  requireNonNull(
                              shop.queries()
                                  .find(
                                      Table.ORDER_ITEMS,
                                      ((OrderItemTaxRow) corruption.row()).orderItemId()))
                          .editNumber()
                      != null),
          new Exemption(
              "order_item.checkout_tax",
              UNSOLD,
              corruption -> ((OrderItemRow) corruption.row()).unsold() != null),
          new Exemption("order_edit.removed_amount", UNSOLD, AuditCorruptionTest::isDropped),
          new Exemption(
              "order_edit.fee_percent_micros",
              "the rate is stored once, and a millionth of a percent gives the same tax",
              corruption -> corruption.before() != null),
          new Exemption(
              "order_edit.fee_tax",
              "an edit's rounding is not stored",
              corruption -> corruption.before() != null),
          new Exemption(
              "order_edit.balance_amount",
              "any part of the paid difference is possible",
              corruption ->
                  (Long) requireNonNull(corruption.after())
                      <= Objects.requireNonNullElse(
                          ((OrderEditRow) corruption.row()).saleAmount(), 0L)),
          new Exemption("refund.units", "only the order's history shows it", corruption -> true),
          new Exemption(
              "order_change.kind", "only the order's history shows it", corruption -> true),
          new Exemption(
              "order_change.amount", "only the order's history shows it", corruption -> true),
          new Exemption(
              "outside_payment.is_refused",
              "the payment is owed in full either way, or another payment covers the order",
              corruption -> isNotNeeded((OutsidePaymentRow) corruption.row())),
          new Exemption(
              "repayment.amount",
              "the entry does not count: it has failed, was offset, or precedes its payment",
              corruption ->
                  repayment(corruption).failedAt() != null || precedesItsPayment(corruption)),
          new Exemption(
              "repayment.failed_at", "the entry precedes its payment", this::precedesItsPayment),
          new Exemption(
              "repayment.done_at",
              "a sent refund without an id becomes an ordinary pending refund",
              corruption -> corruption.after() == null && repayment(corruption).movement() == null),
          new Exemption(
              "repayment.kind",
              "both kinds count the same, and only the provider knows the right one",
              AuditCorruptionTest::countsTheSame),
          new Exemption(
              "repayment.matched_amount",
              "no total is stored, so any part of a reported refund is possible",
              corruption -> repayment(corruption).movement() != null));

  private record Exemption(String column, String reason, Predicate<ColumnCorruption<?>> condition) {
    boolean covers(ColumnCorruption<?> corruption) {
      return column.equals(corruption.column()) && condition.test(corruption);
    }
  }

  @Test
  void uncorruptedShopPassesAudit() {
    assertThat(drifts(row -> row)).isEmpty();
  }

  @Test
  @Tag("everything")
  void everyCorruptionIsReportedOrExempt() {
    List<ColumnCorruption<?>> missed =
        corruptions().filter(corruption -> !isReported(corruption)).toList();
    assertThat(missed)
        .filteredOn(
            corruption -> exemptions.stream().noneMatch(exemption -> exemption.covers(corruption)))
        .as("damage that the audit misses")
        .isEmpty();
    assertThat(exemptions)
        .filteredOn(exemption -> missed.stream().noneMatch(exemption::covers))
        .as("excuses that are no longer needed")
        .isEmpty();
  }

  @Test
  void fixtureFillsEveryCheckedColumn() {
    List<String> filled =
        corruptions()
            .filter(corruption -> corruption.before() != null)
            .map(ColumnCorruption::column)
            .toList();
    assertThat(Table.WITH_ID.stream().flatMap(AuditCorruptionTest::checkedNames))
        .isSubsetOf(filled);
  }

  @Test
  void outOfRangeRefundAmountsAreReported() {
    for (String column : List.of("refund.returned_amount", "repayment.matched_amount")) {
      assertThat(corruptions().filter(corruption -> corruption.column().equals(column)))
          .isNotEmpty()
          .allMatch(
              corruption ->
                  isReported(corruption.with(1_001L)) && isReported(corruption.with(-1L)));
    }
  }

  @Test
  void nullInShortageColumnIsReportedEvenAfterStockIsWrittenOff() {
    assertThat(
            corruptions()
                .filter(corruption -> corruption.column().equals("product_details.shortage")))
        .filteredOn(
            corruption -> corruption.before() != null && hasCancelledOrder(corruption.row().id()))
        .isNotEmpty()
        .allMatch(corruption -> isReported(corruption.with(null)));
  }

  @Test
  void holdThatIsLostOrAppearsWithoutHistoryIsReported() {
    var holds =
        Table.ORDERS.columns().stream().filter(each -> each.name().equals("holds")).findAny();

    assertThat(rows(Table.ORDERS))
        .anyMatch(order -> order.holds() != null)
        .allMatch(
            order ->
                isReported(
                    new ColumnCorruption<>(
                        Table.ORDERS,
                        holds.orElseThrow(),
                        order,
                        order.holds() == null ? "x" : null)));
  }

  @Test
  void shipmentWithWrongForeignKeyIsReported() {
    assertLinksAreChecked(Table.SHIPMENT_ITEMS, "order_id", "order_item_id", "product_detail_id");
  }

  @Test
  void ledgerEntryWithUnknownPaymentOrReasonIsReported() {
    RepaymentRow row = rows(Table.REPAYMENTS).get(0);
    assertThat(Table.REPAYMENTS.columns())
        .filteredOn(column -> Set.of("reference", "reason").contains(column.name()))
        .hasSize(2)
        .allMatch(
            column -> isReported(new ColumnCorruption<>(Table.REPAYMENTS, column, row, "unknown")));
  }

  private static boolean isForAnOrder(@Nullable Object type) {
    return type == BalanceEntryType.USE || type == BalanceEntryType.REFUND;
  }

  private static boolean isLower(ColumnCorruption<?> corruption) {
    return (Long) requireNonNull(corruption.after()) < (Long) requireNonNull(corruption.before());
  }

  private static boolean isDropped(ColumnCorruption<?> corruption) {
    return ((OrderEditRow) corruption.row()).state() == Edit.State.DROPPED;
  }

  private static RepaymentRow repayment(ColumnCorruption<?> corruption) {
    return (RepaymentRow) corruption.row();
  }

  private static boolean countsTheSame(ColumnCorruption<?> corruption) {
    RepaymentRow row = repayment(corruption);
    boolean isEvent = Arrays.asList(null, "REFUND", "REVERSAL").contains(corruption.after());
    return row.failedAt() == null
        ? row.movement() != null && isEvent
        : !ColumnCorruption.UNKNOWN_KIND.equals(corruption.after());
  }

  private OrderRows order(ColumnCorruption<?> corruption) {
    return requireNonNull(shop.queries().order(corruption.row().id()));
  }

  private boolean hasOnlyOwnDiscounts(long orderId) {
    OrderRow order = requireNonNull(shop.queries().find(Table.ORDERS, orderId));
    return order.ownDiscount() != null && Objects.equals(order.couponId(), 0L);
  }

  private boolean isUnsplit(ColumnCorruption<?> corruption) {
    OrderRows rows = order(corruption);
    return rows.payment().reference() == null && rows.order().status() != OrderStatus.PLACED;
  }

  private boolean hasCancelledOrder(long option) {
    return shop.queries().orderChunk(0, 1_000).stream()
        .filter(rows -> rows.order().status() == OrderStatus.CANCELLED)
        .anyMatch(rows -> rows.items().get(0).productDetailId() == option);
  }

  private boolean isNotNeeded(OutsidePaymentRow payment) {
    OrderRow order = requireNonNull(shop.queries().find(Table.ORDERS, payment.orderId()));
    return payment.received() == 0
        || order.status() == OrderStatus.CANCELLED
        || paymentsOf(order.id()).size() > 1;
  }

  private List<OutsidePaymentRow> paymentsOf(long order) {
    return StoreInvariants.rows(shop.queries(), Table.OUTSIDE_PAYMENTS).stream()
        .filter(payment -> payment.orderId() == order)
        .toList();
  }

  private boolean precedesItsPayment(ColumnCorruption<?> corruption) {
    return paymentsOf(repayment(corruption).orderId()).stream()
        .allMatch(payment -> payment.received() == 0);
  }

  private static <R> Stream<TableColumn<R>> checked(Table<R> table) {
    return table.columns().stream()
        .filter(
            column -> !WITHOUT_MONEY_OR_STOCK.contains(table) && ColumnCorruption.appliesTo(column))
        .filter(column -> !UNCHECKED.containsKey(ColumnCorruption.name(table, column)));
  }

  private static Stream<String> checkedNames(Table<?> table) {
    return checked(table).map(column -> ColumnCorruption.name(table, column));
  }

  private Stream<ColumnCorruption<?>> corruptions() {
    return Table.WITH_ID.stream().flatMap(this::corruptions);
  }

  private <R extends Row> Stream<ColumnCorruption<?>> corruptions(Table<R> table) {
    return checked(table)
        .flatMap(
            column -> rows(table).stream().flatMap(row -> ColumnCorruption.of(table, column, row)));
  }

  private <R extends Row> List<R> rows(Table<R> table) {
    return shop.queries().chunk(table, 0, 1_000);
  }

  private boolean isReported(ColumnCorruption<?> corruption) {
    return !drifts(row -> row.equals(corruption.row()) ? corruption.result() : row).isEmpty();
  }

  /** Applies {@code change} to each row of a copy of the shop, and returns the audit's findings. */
  private List<Drift> drifts(UnaryOperator<Row> change) {
    Changes.Builder rows = Changes.builder();
    Table.WITH_ID.forEach(table -> copy(table, change, rows));
    OrderingStore copy = InMemoryStore.create();
    copy.reserveIdsUpTo(shop.reserveIds(1));
    copy.commit(rows.build());
    try (OrderingEngine engine = OrderingEngine.builder().manualMaintenance().store(copy).build()) {
      return engine.audit().drifts();
    }
  }

  private <R extends Row> void copy(Table<R> table, UnaryOperator<Row> change, Changes.Builder to) {
    rows(table).forEach(row -> to.insert(table, table.rowType().cast(change.apply(row))));
  }

  @Test
  void brokenLinksOfCreditsAndExchangesAreReported() {
    assertLinksAreChecked(Table.STORE_CREDITS, "order_id", "balance_history_id", "repayment_id");
    assertLinksAreChecked(
        Table.ITEM_EXCHANGES, "order_id", "returned_item_id", "replacement_item_id");
  }

  @Test
  void brokenLinksOfRefundLinesAreReported() {
    assertLinksAreChecked(Table.REFUND_ITEMS, "order_id", "refund_id", "order_item_id");
  }

  @Test
  void brokenLinksOfRefundPartsAreReported() {
    assertThat(rows(Table.REFUND_PARTS))
        .hasSize(6)
        .allSatisfy(
            row ->
                assertLinksAreChecked(
                    Table.REFUND_PARTS, row, "order_id", "refund_id", "order_item_id"));
  }

  @Test
  void eachRuleOfRefundPartsReportsAnExcessiveAmount() {
    Stream<Drift> drifts =
        corruptions()
            .filter(each -> each.column().equals("refund_part.amount"))
            .map(each -> each.with(9_000L))
            .flatMap(each -> drifts(row -> row.equals(each.row()) ? each.result() : row).stream());

    assertThat(drifts)
        .extracting(Drift::subject)
        .contains(
            "parts of refund",
            "reductions added by exchanges of order",
            "refunded fee of order",
            "undeducted reduction of order item");
  }

  @Test
  void brokenLinksOfTaxRowsAreReported() {
    assertLinksAreChecked(Table.ORDER_TAXES, "order_id");
    assertLinksAreChecked(Table.ORDER_ITEM_TAXES, "order_id", "order_item_id");
  }

  @Test
  void wrongOrImpossibleTaxRateIsReported() {
    for (long micros : new long[] {20_000_000, 101_000_000, -1}) {
      assertThat(corruptions().filter(each -> each.column().endsWith(".percent_micros")))
          .isNotEmpty()
          .allMatch(corruption -> isReported(corruption.with(micros)));
    }
  }

  @Test
  void wrongOrUnknownRoundingOfTaxIsReported() {
    TableColumn<OrderTaxRow> rounding =
        Table.ORDER_TAXES.columns().stream()
            .filter(column -> column.name().equals("rounding"))
            .findAny()
            .orElseThrow();
    for (String mode : List.of("DOWN", "UNNECESSARY", "unknown")) {
      assertThat(rows(Table.ORDER_TAXES))
          .as(mode)
          .isNotEmpty()
          .allMatch(
              row -> isReported(new ColumnCorruption<>(Table.ORDER_TAXES, rounding, row, mode)));
    }
  }

  @Test
  void replacementOfOrByAMissingOrderIsReported() {
    assertLinksAreChecked(Table.ORDER_REPLACEMENTS, "replaced_order_id", "order_id");
  }

  @Test
  void replacedOrderThatIsNotCancelledIsReported() {
    OrderReplacementRow link = rows(Table.ORDER_REPLACEMENTS).get(0);
    var reversed =
        new OrderReplacementRow(
            link.id(), link.orderId(), link.replacedOrderId(), 1, link.createdAt());

    assertThat(drifts(row -> row.equals(link) ? reversed : row))
        .containsExactly(new Drift("cancellation of replaced order", link.orderId(), 0, 1));
  }

  @Test
  void brokenLinksOfACouponsProductsAreReported() {
    assertLinksAreChecked(Table.COUPON_PRODUCTS, "coupon_id", "product_id");
  }

  @Test
  void missingProductOfAnUnusedCouponIsReported() {
    long coupon;
    try (OrderingEngine engine = OrderingEngine.builder().manualMaintenance().store(shop).build()) {
      List<ProductId> excluded = List.of(ProductId.of(rows(Table.PRODUCTS).get(0).id()));
      NewCoupon terms = NewCoupon.percent(10, 1).exceptProducts(excluded);
      coupon = engine.coupons().create(terms).orElseThrow().id().value();
    }
    CouponProductRow listed = shop.queries().couponProducts(coupon).get(0);
    var wrong = new CouponProductRow(listed.id(), coupon, 987_654, true, listed.createdAt());

    assertThat(drifts(row -> row.equals(listed) ? wrong : row)).hasSize(1);
  }

  @Test
  void shareThatWasMovedToAnIneligibleItemIsReported() {
    List<OrderItemRow> items = rows(Table.ORDER_ITEMS);
    OrderItemRow mugs = items.get(items.size() - 2);
    OrderItemRow shoes = items.get(items.size() - 1);
    Map<Row, Row> moved =
        Map.of(mugs, withShare(mugs, shoes.discountShare()), shoes, withShare(shoes, 0));

    assertThat(drifts(row -> moved.getOrDefault(row, row))).hasSize(2);
  }

  private static OrderItemRow withShare(OrderItemRow item, long share) {
    TableColumn<OrderItemRow> column =
        Table.ORDER_ITEMS.columns().stream()
            .filter(each -> each.name().equals("discount_share"))
            .findAny()
            .orElseThrow();
    return new ColumnCorruption<>(Table.ORDER_ITEMS, column, item, share).result();
  }

  private <R extends Row> void assertLinksAreChecked(Table<R> table, String... names) {
    assertLinksAreChecked(table, rows(table).get(0), names);
  }

  private <R extends Row> void assertLinksAreChecked(Table<R> table, R row, String... names) {
    assertThat(table.columns())
        .filteredOn(column -> Set.of(names).contains(column.name()))
        .hasSize(names.length)
        .allMatch(column -> isReported(new ColumnCorruption<>(table, column, row, 987_654L)));
  }

  @Test
  void incomingUnitsThatTheEngineWouldIgnoreAreReported() {
    IncomingStockRow incoming = rows(Table.INCOMING_STOCK).get(0);
    var negative =
        new IncomingStockRow(incoming.id(), incoming.productDetailId(), -1, incoming.createdAt());
    var unknown = new IncomingStockRow(incoming.id(), 999_999, 1, incoming.createdAt());

    for (IncomingStockRow damaged : List.of(negative, unknown)) {
      assertThat(drifts(row -> row.equals(incoming) ? damaged : row))
          .extracting(Drift::subject)
          .contains("number of invalid incoming_stock rows of option", "shortage of option");
    }
  }
}
