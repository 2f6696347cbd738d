package io.orderingengine.internal.audit;

import io.orderingengine.audit.AuditReport;
import io.orderingengine.audit.Drift;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Checks the consistency of all rows, reading one snapshot in chunks. If the first pass finds a
 * mismatch, a second pass identifies the affected rows.
 */
public final class Audit {
  private static final int CHUNK = 5_000;

  /**
   * The chunk size for scans that load orders. It is small because an order may have 1,000 items.
   */
  private static final int ORDERS = 500;

  private static final int MAX_DRIFTS = 1_000;

  /** The number of table scans per pass. Order items and payments are read with their orders. */
  private static final int WALKS = 14;

  private final StoreQueries queries;
  private final long lastId;
  private final DoubleConsumer progress;
  private final Comparisons comparisons = new Comparisons();
  private final AuditRules rules = new AuditRules(comparisons);
  private final SumComparison shortage = comparisons.of("shortage of option");
  private final ShipmentRules shipments = new ShipmentRules(comparisons);
  private final LedgerRules ledgers;
  private final ReturnRules returns;
  private int walks;
  private long rows;

  private Audit(StoreQueries queries, long lastId, DoubleConsumer progress) {
    this.queries = queries;
    this.lastId = lastId;
    this.progress = progress;
    ledgers = new LedgerRules(comparisons, queries);
    returns = new ReturnRules(comparisons, queries);
  }

  /**
   * Audits a store.
   *
   * @param progress receives the completed fraction, from 0 to 1
   */
  public static AuditReport of(OrderingStore store, DoubleConsumer progress) {
    long lastId = store.reserveIds(1);
    return store.atOneMoment(queries -> new Audit(queries, lastId, progress).report());
  }

  private AuditReport report() {
    walk();
    long read = rows;
    if (comparisons.look()) {
      walk();
    }
    List<Drift> drifts = comparisons.drifts().limit(MAX_DRIFTS).toList();
    return new AuditReport(read, drifts);
  }

  private void walk() {
    eachRow(Table.USERS, row -> rules.balances.expected(row.id(), 1));
    eachRow(Table.BALANCES, rules::balance);
    eachRow(Table.BALANCE_HISTORIES, rules::history);
    eachRow(Table.COUPONS, rules::coupon);
    eachRow(Table.ISSUED_COUPONS, rules::issuedCoupon);
    eachRow(Table.CUSTOMER_LIMITS, rules::limit);
    eachRow(Table.REFUNDS, this::refund);
    eachRow(Table.OUTSIDE_PAYMENTS, ledgers::payment);
    eachRow(Table.REPAYMENTS, ledgers::entry);
    eachRow(Table.OPEN_PAYMENTS, rules::openPayment);
    eachRow(Table.SHIPMENT_ITEMS, shipments::shipmentItem);
    var shortages = new Shortages(shortage);
    each(Table.STOCK_ADJUSTMENTS, ORDERS, chunk -> adjustments(chunk, shortages));
    each(Table.ORDERS, ORDERS, chunk -> orders(chunk, shortages));
    eachRow(Table.PRODUCT_OPTIONS, row -> option(row, shortages));
  }

  private void refund(RefundRow row) {
    rules.refund(row);
    returns.refund(row);
  }

  private void adjustments(List<StockAdjustmentRow> chunk, Shortages shortages) {
    chunk.forEach(rules::adjustment);
    chunk.forEach(shortages::adjustment);
    returns.adjustments(chunk);
  }

  private void option(ProductOptionRow row, Shortages shortages) {
    rules.stock.actual(row.id(), row.stock());
    shortages.option(row);
  }

  /**
   * Audits a chunk of orders. Also detects orders without items or a payment, which {@code
   * orderChunk} omits.
   */
  private void orders(List<OrderRow> chunk, Shortages shortages) {
    chunk.forEach(order -> rules.whole.expected(order.id(), 1));
    List<OrderRows> whole = queries.orderChunk(chunk.get(0).id() - 1, chunk.size());
    whole.forEach(rules::order);
    whole.forEach(shipments::order);
    whole.forEach(shortages::order);
    ledgers.orders(whole);
    rows += whole.stream().mapToLong(order -> order.items().size() + 1).sum();
  }

  private <R extends Row> void eachRow(Table<R> table, Consumer<R> reader) {
    each(table, CHUNK, chunk -> chunk.forEach(reader));
  }

  private <R extends Row> void each(Table<R> table, int size, Consumer<List<R>> reader) {
    List<R> chunk = queries.chunk(table, 0, size);
    while (!chunk.isEmpty()) {
      reader.accept(chunk);
      rows += chunk.size();
      long last = chunk.get(chunk.size() - 1).id();
      tell(last);
      chunk = queries.chunk(table, last, size);
    }
    walks++;
    tell(0);
  }

  /** Reports progress during the first pass only. */
  private void tell(long after) {
    if (walks <= WALKS) {
      progress.accept(Math.min(1, (walks + (double) after / lastId) / WALKS));
    }
  }
}
