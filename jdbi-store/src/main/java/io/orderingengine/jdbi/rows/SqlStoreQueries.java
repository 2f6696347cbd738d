package io.orderingengine.jdbi.rows;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderFilter;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaidSums;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StatementRows;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.spi.UserRow;
import io.orderingengine.spi.WriteOffRow;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.mapper.RowMapper;
import org.jdbi.v3.core.statement.Query;
import org.jspecify.annotations.Nullable;

/**
 * Implements the store's queries in SQL. Each query is a single statement, so that it sees one
 * snapshot. Thread-safe.
 */
public final class SqlStoreQueries implements StoreQueries {
  private final QueryRunner runner;
  private final SqlSyntax syntax;
  private final List<TableMapping<?>> mappings;
  private final String products;
  private final String orders;
  private final OrderBatchReader batches;
  private final StockMovementSql stock;
  private final ReportSql reports;
  private final OrderFilterSql selections;

  /**
   * The locking clause that is appended to each SELECT, including subqueries; "" for non-locking
   * queries.
   */
  private final String lock;

  public SqlStoreQueries(QueryRunner runner, StoreTables tables) {
    this(runner, tables, "");
  }

  /** Returns a variant whose queries lock the rows that they read. */
  public static SqlStoreQueries locking(QueryRunner runner, StoreTables tables) {
    return new SqlStoreQueries(runner, tables, " FOR UPDATE");
  }

  private SqlStoreQueries(QueryRunner runner, StoreTables tables, String lock) {
    this.lock = lock;
    this.runner = runner;
    batches = new OrderBatchReader(runner, tables);
    syntax = tables.syntax();
    stock = new StockMovementSql(syntax, table -> mapping(table).name, lock);
    reports = new ReportSql(syntax, table -> mapping(table).name);
    selections = new OrderFilterSql(table -> mapping(table).name);
    mappings =
        Table.ALL.stream()
            .<TableMapping<?>>map(table -> new TableMapping<>(table, tables))
            .toList();
    products =
        "SELECT %s, %s FROM (%s"
            .formatted(
                mapping(Table.PRODUCTS).select("p"),
                mapping(Table.PRODUCT_OPTIONS).select("d"),
                selectRaw(Table.PRODUCTS));
    orders =
        "SELECT %s, %s, %s FROM (%s"
            .formatted(
                mapping(Table.ORDERS).select("o"),
                mapping(Table.PAYMENTS).select("p"),
                mapping(Table.ORDER_ITEMS).select("i"),
                selectRaw(Table.ORDERS));
  }

  @SuppressWarnings("unchecked") // the list holds each table's mapping at the table's ordinal
  private <R> TableMapping<R> mapping(Table<R> table) {
    return (TableMapping<R>) mappings.get(table.ordinal());
  }

  /**
   * Returns a SELECT of the table's raw columns, for use as a subquery. The outer query converts
   * the columns.
   */
  private String selectRaw(Table<?> table) {
    TableMapping<?> mapping = mapping(table);
    return "SELECT " + mapping.names("t") + from(mapping);
  }

  private String select(Table<?> table) {
    TableMapping<?> mapping = mapping(table);
    return "SELECT " + mapping.select("t") + from(mapping);
  }

  private static String from(TableMapping<?> mapping) {
    return " FROM " + mapping.name + " AS t";
  }

  private String join(Table<?> table, String alias, String column, String key) {
    return syntax.joinClause(mapping(table).name, alias, column, key);
  }

  private <R> List<R> list(String sql, List<?> arguments, RowMapper<R> mapper) {
    return runner.query(
        handle -> {
          Query query =
              handle.createQuery(
                  lock.isEmpty()
                      ? syntax.withClusterSync(sql)
                      : syntax.withLatestRowLocks(sql + lock));
          for (int i = 0; i < arguments.size(); i++) {
            query.bind(i, argument(arguments.get(i)));
          }
          return query.map(mapper).list();
        });
  }

  private Argument argument(Object value) {
    Object sent = value instanceof Instant time ? syntax.toParameter(time) : value;
    return (position, statement, context) -> statement.setObject(position, sent);
  }

  private <R> List<R> rows(Table<R> table, RowSelection selection) {
    TableMapping<R> mapping = mapping(table);
    return list(
        select(table) + selection.sql(syntax),
        selection.arguments(),
        (results, context) -> mapping.read(results, 1));
  }

  private static <R> @Nullable R first(List<R> rows) {
    return rows.isEmpty() ? null : rows.get(0);
  }

  @Override
  public <R extends Row> @Nullable R find(Table<R> table, long id) {
    return first(rows(table, RowSelection.byId(id)));
  }

  @Override
  public <R> @Nullable R find(UniqueKey<R> key) {
    String where =
        key.table().keyColumns().stream()
            .map(column -> "t." + column.name() + " = " + parameter(column))
            .collect(Collectors.joining(" AND ", " WHERE ", syntax.noCacheCondition()));
    TableMapping<R> mapping = mapping(key.table());
    return first(
        list(
            select(key.table()) + where,
            key.values().stream().map(this::keyValue).toList(),
            (results, context) -> mapping.read(results, 1)));
  }

  @Override
  public <R extends Row> List<R> find(Table<R> table, RowIds ids) {
    return ids.isEmpty() ? List.of() : rows(table, RowSelection.byIds(ids));
  }

  private String parameter(TableColumn<?> column) {
    return column.type() == String.class ? syntax.stringPlaceholder() : "?";
  }

  private Object keyValue(Object value) {
    return value instanceof String text ? syntax.toParameter(text) : value;
  }

  @Override
  public @Nullable ProductRows product(long id) {
    return first(products(RowSelection.byId(id)));
  }

  @Override
  public @Nullable OrderRows order(long id) {
    return first(orders(RowSelection.byId(id)));
  }

  @Override
  public List<OrderRows> orders(RowIds ids) {
    return isBatch(ids) ? batches.orders(ids) : StoreQueries.super.orders(ids);
  }

  private boolean isBatch(RowIds ids) {
    return ids.size() > 1 && lock.isEmpty();
  }

  @Override
  public List<UserRow> users(String text, int limit) {
    Object regex =
        syntax.toParameter(CaseInsensitiveRegex.regex(text, syntax.hasUnicodeRegexClasses()));
    return rows(Table.USERS, RowSelection.users(syntax::regexCondition, regex, limit));
  }

  @Override
  public List<ProductRows> products(Keyset keyset) {
    return products(RowSelection.page(keyset));
  }

  @Override
  public List<CouponRow> coupons(Keyset keyset) {
    return rows(Table.COUPONS, RowSelection.page(keyset));
  }

  @Override
  public List<IssuedCouponRow> issuedCoupons(long userId, Keyset keyset) {
    return rows(Table.ISSUED_COUPONS, RowSelection.page("user_id", userId, keyset));
  }

  @Override
  public List<IssuedCouponRow> issuedCoupons(
      long userId, IssuedCouponStatus status, Instant after, Instant until, Keyset keyset) {
    return rows(
        Table.ISSUED_COUPONS, RowSelection.coupons(userId, status.name(), after, until, keyset));
  }

  @Override
  public List<IssuedCouponRow> issuedCouponsOf(
      long couponId, @Nullable IssuedCouponRow after, int limit) {
    long afterUser = after == null ? 0 : after.userId();
    return rows(Table.ISSUED_COUPONS, RowSelection.issuedCouponsOf(couponId, afterUser, limit));
  }

  @Override
  public List<BalanceHistoryRow> balanceHistory(long userId, Keyset keyset) {
    return rows(Table.BALANCE_HISTORIES, RowSelection.page("balance_id", userId, keyset));
  }

  @Override
  public List<BalanceHistoryRow> balanceHistory(
      long userId, long orderId, Instant from, Instant until) {
    return rows(Table.BALANCE_HISTORIES, RowSelection.balanceEntries(userId, orderId, from, until));
  }

  @Override
  public StatementRows statement(long userId, Keyset keyset) {
    TableMapping<BalanceHistoryRow> entries = mapping(Table.BALANCE_HISTORIES);
    ReportSql.Query start = reports.balanceAt(userId, keyset);
    RowSelection page = RowSelection.page("balance_id", userId, keyset);
    List<Map.Entry<Long, BalanceHistoryRow>> rows =
        list(
            "SELECT " + start.sql() + ", " + entries.select("t") + from(entries) + page.sql(syntax),
            Stream.concat(start.arguments().stream(), page.arguments().stream()).toList(),
            (results, context) -> Map.entry(results.getLong(1), entries.read(results, 2)));
    return new StatementRows(
        rows.stream().map(Map.Entry::getValue).toList(), rows.isEmpty() ? 0 : rows.get(0).getKey());
  }

  @Override
  public List<StockAdjustmentRow> stockAdjustments(long optionId, Keyset keyset) {
    return rows(Table.STOCK_ADJUSTMENTS, RowSelection.page("product_detail_id", optionId, keyset));
  }

  @Override
  public List<OrderItemRow> orderItems(long optionId, Keyset keyset) {
    return rows(Table.ORDER_ITEMS, RowSelection.page("product_detail_id", optionId, keyset));
  }

  @Override
  public List<OrderRows> orders(long userId, Keyset keyset) {
    return orders(RowSelection.page("user_id", userId, keyset));
  }

  @Override
  public List<OrderRows> orders(OrderStatus status, Keyset keyset) {
    return orders(RowSelection.page("status", status.name(), keyset));
  }

  @Override
  public List<OrderRows> orders(OrderFilter filter, Keyset keyset) {
    return page(selections.of(filter, "", keyset), keyset);
  }

  @Override
  public List<OrderRows> reversedOrders(OrderFilter filter, Keyset keyset) {
    return page(selections.of(filter, selections.reversed(), keyset), keyset);
  }

  @Override
  public List<OrderRows> refundedUnshippedOrders(Keyset keyset) {
    return page(selections.refundedUnshipped(keyset), keyset);
  }

  private List<OrderRows> page(List<RowSelection> parts, Keyset keyset) {
    return keyset.page(parts.stream().flatMap(part -> orders(part).stream()), OrderRows::order);
  }

  @Override
  public List<OrderReasonRow> orderReasons(long orderId) {
    return rows(Table.ORDER_REASONS, RowSelection.whereEquals("order_id", "?", orderId));
  }

  @Override
  public @Nullable StockRows stock(long optionId) {
    return first(
        list(
            withOption(stock.reserved()),
            List.of(optionId, optionId),
            (results, context) ->
                new StockRows(
                    mapping(Table.PRODUCT_OPTIONS).read(results, 2), results.getLong(1))));
  }

  @Override
  public @Nullable StockMovements stockSince(long optionId, Instant since) {
    String sums =
        String.join(", ", stock.reserved(), stock.shipped(), stock.adjusted(), stock.writtenOff());
    return first(
        list(
            withOption(sums),
            List.of(
                optionId, optionId, since, optionId, since, optionId, since, since, optionId, since,
                optionId),
            (results, context) ->
                new StockMovements(
                    new StockRows(
                        mapping(Table.PRODUCT_OPTIONS).read(results, 5), results.getLong(1)),
                    results.getLong(2),
                    results.getLong(3),
                    results.getLong(4))));
  }

  private String withOption(String sums) {
    TableMapping<ProductOptionRow> options = mapping(Table.PRODUCT_OPTIONS);
    return "SELECT %s, %s%s WHERE t.id = ?%s"
        .formatted(sums, options.select("t"), from(options), syntax.noCacheCondition());
  }

  @Override
  public List<ShipmentItemRow> shipmentItems(long orderId) {
    return rows(Table.SHIPMENT_ITEMS, RowSelection.whereEquals("order_id", "?", orderId));
  }

  @Override
  public List<IssuedCouponRow> holders(long couponId, Keyset keyset) {
    return rows(Table.ISSUED_COUPONS, RowSelection.page("coupon_id", couponId, keyset));
  }

  @Override
  public List<OrderRows> orderChunk(long afterId, int limit) {
    return orders(RowSelection.chunk(afterId, limit));
  }

  @Override
  public List<OrderRows> expiredOrders(Instant time, int limit) {
    return expiredOrders(time, time, limit);
  }

  @Override
  public List<OrderRows> expiredOrders(Instant time, Instant withOpenPayments, int limit) {
    return orders(RowSelection.expired(time, withOpenPayments, limit));
  }

  @Override
  public List<OrderRows> expiredOrders(Instant time, Instant withOpenPayments, Keyset keyset) {
    return orders(RowSelection.expired(time, withOpenPayments, keyset));
  }

  @Override
  public List<OpenPaymentRow> openPayments(long orderId) {
    return rows(Table.OPEN_PAYMENTS, RowSelection.whereEquals("order_id", "?", orderId));
  }

  @Override
  public List<OpenPaymentRow> openPayments(RowIds orderIds) {
    return batches.byOrder(mapping(Table.OPEN_PAYMENTS), orderIds);
  }

  @Override
  public List<OpenPaymentRow> dueOpenPayments(Instant time, int limit) {
    return rows(Table.OPEN_PAYMENTS, RowSelection.due("check_at", time, limit));
  }

  @Override
  public List<EventRow> events(long fromBucket, int limit) {
    String delays = mapping(Table.EVENT_DELAYS).name;
    return rows(Table.EVENTS, RowSelection.undelayed(delays, fromBucket, limit));
  }

  @Override
  public List<EventDelayRow> dueEventDelays(Instant time, int limit) {
    return rows(Table.EVENT_DELAYS, RowSelection.due("retry_at", time, limit));
  }

  @Override
  public List<CommandKeyRow> keys(Instant from, Instant before, int limit) {
    return rows(Table.COMMAND_KEYS, RowSelection.between(from, before, limit));
  }

  @Override
  public List<SalesRow> sales(Instant from, Instant before, int limit) {
    return rows(Table.SALES, RowSelection.between(from, before, limit));
  }

  @Override
  public List<EventDelayRow> eventDelays(Keyset keyset) {
    return rows(Table.EVENT_DELAYS, RowSelection.page(keyset));
  }

  @Override
  public List<OutsidePaymentRow> outsidePayments(long orderId) {
    return rows(Table.OUTSIDE_PAYMENTS, RowSelection.whereEquals("order_id", "?", orderId));
  }

  @Override
  public List<OutsidePaymentRow> outsidePayments(RowIds orderIds) {
    return isBatch(orderIds)
        ? batches.byOrder(mapping(Table.OUTSIDE_PAYMENTS), orderIds)
        : StoreQueries.super.outsidePayments(orderIds);
  }

  @Override
  public List<RepaymentRow> dueRepayments(Keyset keyset) {
    return rows(Table.REPAYMENTS, RowSelection.repayments(keyset));
  }

  @Override
  public List<RepaymentRow> repayments(long orderId) {
    return rows(Table.REPAYMENTS, RowSelection.whereEquals("order_id", "?", orderId));
  }

  @Override
  public List<RepaymentRow> repayments(RowIds orderIds) {
    return isBatch(orderIds)
        ? batches.byOrder(mapping(Table.REPAYMENTS), orderIds)
        : StoreQueries.super.repayments(orderIds);
  }

  @Override
  public List<RepaymentRow> repayments(String reference) {
    return rows(
        Table.REPAYMENTS,
        RowSelection.whereEquals(
            "reference", syntax.stringPlaceholder(), syntax.toParameter(reference)));
  }

  @Override
  public List<RefundRow> refunds(RowIds orderIds) {
    return batches.byOrder(mapping(Table.REFUNDS), orderIds);
  }

  @Override
  public List<OrderChangeRow> orderChanges(RowIds orderIds) {
    return batches.byOrder(mapping(Table.ORDER_CHANGES), orderIds);
  }

  @Override
  public List<WriteOffRow> writeOffs(RowIds orderIds) {
    return batches.byOrder(mapping(Table.WRITE_OFFS), orderIds);
  }

  @Override
  public List<PaidSums> paidSums(List<Instant> bounds) {
    ReportSql.Query query = reports.paidSums(bounds);
    return list(
        query.sql(),
        query.arguments(),
        (row, context) ->
            new PaidSums(
                row.getInt(1), row.getLong(2), sum(row, 3), sum(row, 4), sum(row, 5), sum(row, 6)));
  }

  private static long sum(ResultSet row, int column) throws SQLException {
    return row.getBigDecimal(column).longValueExact();
  }

  @Override
  public RowIds refundedOrders(Instant from, Instant before) {
    ReportSql.Query query = reports.refundedOrders(from, before);
    return RowIds.of(
        list(query.sql(), query.arguments(), (row, context) -> row.getLong(1)), id -> id);
  }

  @Override
  public List<RepaymentRow> stuckRepayments(Instant time, long attempts, Keyset keyset) {
    String where = "t.done_at IS NULL AND (t.created_at <= ? OR t.attempts >= ?) AND ";
    return rows(Table.REPAYMENTS, RowSelection.page(where, List.of(time, attempts), keyset));
  }

  @Override
  public List<ProductOptionRow> shortages(Keyset keyset) {
    return rows(Table.PRODUCT_OPTIONS, RowSelection.page("t.shortage > 0 AND ", List.of(), keyset));
  }

  @Override
  public List<EventDelayRow> deadLetters(Keyset keyset) {
    return rows(
        Table.EVENT_DELAYS, RowSelection.page("t.retry_at IS NULL AND ", List.of(), keyset));
  }

  @Override
  public <R extends Row> List<R> chunk(Table<R> table, long afterId, int limit) {
    return rows(table, RowSelection.chunk(afterId, limit));
  }

  private List<ProductRows> products(RowSelection selection) {
    String options = lock + ") AS p" + join(Table.PRODUCT_OPTIONS, "d", "product_id", "p.id");
    String sql =
        products
            + selection.sql(syntax)
            + options
            + " ORDER BY "
            + selection.orderOf("p")
            + ", d.id";
    int second = 1 + Table.PRODUCTS.stored().size();
    return groupByParent(
        list(
            sql,
            selection.arguments(),
            (results, context) ->
                Map.entry(
                    mapping(Table.PRODUCTS).read(results, 1),
                    mapping(Table.PRODUCT_OPTIONS).read(results, second))),
        ProductRows::new);
  }

  private List<OrderRows> orders(RowSelection selection) {
    String parts =
        lock
            + ") AS o"
            + join(Table.PAYMENTS, "p", "order_id", "o.id")
            + join(Table.ORDER_ITEMS, "i", "order_id", "o.id");
    String sql =
        orders + selection.sql(syntax) + parts + " ORDER BY " + selection.orderOf("o") + ", i.id";
    int second = 1 + Table.ORDERS.stored().size();
    int third = second + Table.PAYMENTS.stored().size();
    return groupByParent(
        list(
            sql,
            selection.arguments(),
            (results, context) ->
                Map.entry(
                    new OrderRows(
                        mapping(Table.ORDERS).read(results, 1),
                        List.of(),
                        mapping(Table.PAYMENTS).read(results, second)),
                    mapping(Table.ORDER_ITEMS).read(results, third))),
        (order, items) -> new OrderRows(order.order(), items, order.payment()));
  }

  /** Groups the (parent, child) rows of a join into one result per parent. */
  private static <P, C, R> List<R> groupByParent(
      List<Map.Entry<P, C>> joined, BiFunction<P, List<C>, R> result) {
    Map<P, List<C>> children = new LinkedHashMap<>();
    joined.forEach(
        row ->
            children.computeIfAbsent(row.getKey(), none -> new ArrayList<>()).add(row.getValue()));
    return children.entrySet().stream()
        .map(entry -> result.apply(entry.getKey(), List.copyOf(entry.getValue())))
        .toList();
  }
}
