package io.orderingengine.internal.audit;

import io.orderingengine.audit.AuditReport;
import io.orderingengine.audit.Drift;
import io.orderingengine.internal.command.ledger.StoredLedger;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * Audits one snapshot of all rows, in chunks. If something does not add up, a second pass finds out
 * which rows.
 */
public final class Audit {
  private static final int CHUNK = 5_000;

  /** An order may have 1,000 items. */
  private static final int ORDERS = 500;

  private static final int MAX_DRIFTS = 1_000;

  /** The number of tables to read; items and payments are read with their orders. */
  private static final int WALKS = 12;

  private final StoreQueries queries;
  private final long lastId;
  private final DoubleConsumer progress;
  private final AuditRules rules = new AuditRules();
  private int walks;
  private long rows;

  private Audit(StoreQueries queries, long lastId, DoubleConsumer progress) {
    this.queries = queries;
    this.lastId = lastId;
    this.progress = progress;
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
    if (rules.look()) {
      walk();
    }
    List<Drift> drifts = rules.drifts().limit(MAX_DRIFTS).toList();
    return new AuditReport(read, drifts);
  }

  private void walk() {
    eachRow(Table.USERS, row -> rules.balances.expected(row.id(), 1));
    eachRow(Table.BALANCES, rules::balance);
    eachRow(Table.BALANCE_HISTORIES, rules::history);
    eachRow(Table.PRODUCT_OPTIONS, row -> rules.stock.actual(row.id(), row.stock()));
    eachRow(Table.STOCK_ADJUSTMENTS, rules::adjustment);
    eachRow(Table.COUPONS, rules::coupon);
    eachRow(Table.ISSUED_COUPONS, rules::issuedCoupon);
    eachRow(Table.CUSTOMER_LIMITS, rules::limit);
    eachRow(Table.REFUNDS, rules::refund);
    eachRow(Table.OUTSIDE_PAYMENTS, rules::outsidePayment);
    eachRow(Table.REPAYMENTS, rules::repayment);
    each(Table.ORDERS, ORDERS, this::orders);
  }

  /** Finds incomplete orders too: {@code orderChunk} leaves them out. */
  private void orders(List<OrderRow> chunk) {
    chunk.forEach(order -> rules.whole.expected(order.id(), 1));
    List<OrderRows> whole = queries.orderChunk(chunk.get(0).id() - 1, chunk.size());
    whole.forEach(rules::order);
    for (OrderRows order : whole) {
      // For any other order, the sums of its rows prove the same.

      if (order.order().outsideAmount() != null) {
        rules.ledger(order, StoredLedger.read(order, queries));
      }
    }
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

  /** Reports the progress of the first pass; the second one is not included. */
  private void tell(long after) {
    if (walks <= WALKS) {
      progress.accept(Math.min(1, (walks + (double) after / lastId) / WALKS));
    }
  }
}
