package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.rows.CouponIssuer;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderTaxRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An order and its related rows, read before a command runs so that the command can declare its
 * keys.
 *
 * @param hasLedger whether the provider payments and ledger entries were read
 * @param openPayments the payments that were open at the time of the read
 * @param claim the claim of the order's coupon; null if there is none, or until {@link #withClaim}
 * @param tax null if the order has no tax rates, or until {@link #withTax}
 */
public record PrefetchedOrder(
    OrderRows rows,
    boolean hasLedger,
    StoredLedger ledger,
    List<OpenPaymentRow> openPayments,
    List<ShipmentItemRow> shipmentItems,
    WriteOffRows writeOffs,
    List<Exchange> exchanges,
    StoreCredits credits,
    @Nullable CouponClaimRow claim,
    @Nullable TaxRows tax) {
  /**
   * Reads an order's related rows. Skips the ledger if the order has no provider payments.
   *
   * @param needsLedger true to read the ledger unconditionally
   */
  public static PrefetchedOrder of(OrderRows rows, boolean needsLedger, StoreQueries queries) {
    boolean hasLedger = needsLedger || hasProviderPayments(rows);
    return of(rows, hasLedger ? queries.outsidePayments(rows.order().id()) : null, queries);
  }

  /**
   * Reads the remaining related rows of an order whose provider payments are already loaded.
   *
   * @param payments the payments, read after {@code rows}; null if the ledger is not needed
   */
  public static PrefetchedOrder of(
      OrderRows rows, @Nullable List<OutsidePaymentRow> payments, StoreQueries queries) {
    StoredLedger ledger =
        payments == null ? StoredLedger.EMPTY : StoredLedger.read(rows, payments, queries);
    boolean mayBeWrittenOff =
        (payments != null && (mayBeInvoice(rows.order()) || mayOweAfterItsEnd(rows)))
            || ledger.entries().stream().anyMatch(LedgerEntryEncoding::mayCauseDebt);
    return new PrefetchedOrder(
        rows,
        payments != null,
        ledger,
        openPayments(rows.order(), queries),
        rows.hasShipmentItems() ? queries.shipmentItems(rows.order().id()) : List.of(),
        mayBeWrittenOff
            ? WriteOffRows.read(RowIds.of(rows.order().id()), queries)
            : WriteOffRows.NONE,
        ExchangeEncoding.read(rows, queries),
        StoreCredits.among(ledger.entries(), queries),
        /* claim= */ null,
        /* tax= */ null);
  }

  private static boolean mayOweAfterItsEnd(OrderRows rows) {
    return rows.order().status() != OrderStatus.PLACED && new OrderOutline(rows).shortfall() > 0;
  }

  /** An imported order can be shipped unpaid without having been accepted. */
  private static boolean mayBeInvoice(OrderRow order) {
    return order.acceptedAt() != null
        || (order.status() == OrderStatus.PLACED && order.shippedAt() != null);
  }

  /** Reads the ledgers of several orders. Does not read shipments, open payments or write-offs. */
  public static List<PrefetchedOrder> withLedgers(List<OrderRows> orders, StoreQueries queries) {
    RowIds ids = RowIds.of(orders, rows -> rows.order().id());
    Map<Long, List<OutsidePaymentRow>> payments =
        queries.outsidePayments(ids).stream()
            .collect(Collectors.groupingBy(OutsidePaymentRow::orderId));
    Map<Long, List<RepaymentRow>> entries =
        queries.repayments(ids).stream().collect(Collectors.groupingBy(RepaymentRow::orderId));
    Function<OrderRows, List<Exchange>> exchanges = ExchangeEncoding.read(orders, queries);
    StoreCredits credits =
        StoreCredits.among(entries.values().stream().flatMap(List::stream).toList(), queries);
    return orders.stream()
        .map(
            rows -> {
              long id = rows.order().id();
              var ledger =
                  StoredLedger.of(
                      rows,
                      payments.getOrDefault(id, List.of()),
                      entries.getOrDefault(id, List.of()),
                      queries);
              return new PrefetchedOrder(
                  rows,
                  true,
                  ledger,
                  List.of(),
                  List.of(),
                  WriteOffRows.NONE,
                  exchanges.apply(rows),
                  credits.of(id),
                  /* claim= */ null,
                  /* tax= */ null);
            })
        .toList();
  }

  /** Returns an order's open payments, oldest first. */
  public static List<OpenPaymentRow> openPayments(OrderRow order, StoreQueries queries) {
    return ClosedMarkEncoding.openPayments(order) == 0
        ? List.of()
        : queries.openPayments(order.id()).stream()
            .filter(row -> row.checkAt() != null)
            .sorted(Comparator.comparing(OpenPaymentRow::createdAt))
            .toList();
  }

  public static boolean hasProviderPayments(OrderRows rows) {
    return rows.order().outsideAmount() != null || rows.payment().reference() != null;
  }

  /** Reads the rows again, except the claim and the tax. */
  public PrefetchedOrder readAgain(StoreQueries queries) {
    return of(Objects.requireNonNull(queries.order(rows.order().id())), hasLedger, queries);
  }

  /**
   * Returns a copy for a command that may release the coupon of an order that the customer has not
   * paid.
   */
  public PrefetchedOrder withClaim(StoreQueries queries) {
    OrderRow order = rows.order();
    Long coupon = order.issuedCouponId();
    boolean mayBeUnpaid = order.status() == OrderStatus.PLACED || order.deductedAmount() != null;
    return coupon != null && mayBeUnpaid ? with(CouponIssuer.claimOf(coupon, queries), tax) : this;
  }

  /** Returns a copy for a command that may change the order's price. */
  public PrefetchedOrder withTax(StoreQueries queries) {
    long id = rows.order().id();
    return with(claim, TaxRows.read(RowIds.of(id), queries).get(id));
  }

  private PrefetchedOrder with(@Nullable CouponClaimRow knownClaim, @Nullable TaxRows knownTax) {
    return new PrefetchedOrder(
        rows,
        hasLedger,
        ledger,
        openPayments,
        shipmentItems,
        writeOffs,
        exchanges,
        credits,
        knownClaim,
        knownTax);
  }

  /** Adds the keys of the rows that every change to the order needs. */
  public RowKeys.Builder addKeys(RowKeys.Builder keys) {
    keys.row(Table.ORDERS, rows.order().id()).row(Table.PAYMENTS, rows.payment().id());
    keys.rows(Table.ORDER_ITEMS, RowIds.of(rows.items(), OrderItemRow::id));
    if (!shipmentItems.isEmpty()) {
      keys.rows(Table.SHIPMENT_ITEMS, RowIds.of(shipmentItems, ShipmentItemRow::id));
    }
    if (!openPayments.isEmpty()) {
      keys.rows(Table.OPEN_PAYMENTS, RowIds.of(openPayments, OpenPaymentRow::id));
    }
    if (claim != null) {
      keys.row(Table.COUPON_CLAIMS, claim.id()).row(Table.COUPONS, claim.couponId());
    }
    if (tax != null) {
      keys.rows(Table.ORDER_TAXES, RowIds.of(tax.rates(), OrderTaxRow::id));
    }
    if (hasLedger) {
      keys.row(Table.SETTINGS, SettingRow.REFUND_TRACKING);
      keys.rows(Table.OUTSIDE_PAYMENTS, RowIds.of(ledger.payments(), OutsidePaymentRow::id));
      keys.rows(Table.REPAYMENTS, RowIds.of(ledger.entries(), RepaymentRow::id));
    }
    return rows.order().settledAmount() == null
        ? keys
        : keys.row(Table.BALANCES, rows.order().userId());
  }

  /**
   * Returns whether the lookup still holds for a command's rows. An order that consists only of its
   * own rows may have changed, so that one group can pay and cancel it. An order with a ledger or
   * shipments must be unchanged: the lookup reads the order's row first, so an equal row proves
   * that its other queries saw the same moment.
   */
  public boolean isCurrent(DecisionContext context) {
    OrderRows now = current(context);
    boolean hasOtherRows = hasLedger || hasProviderPayments(now) || now.hasShipmentItems();
    Long coupon = now.order().issuedCouponId();
    return (coupon == null || coupon.equals(rows.order().issuedCouponId()))
        && ClosedMarkEncoding.openPayments(now.order())
            == ClosedMarkEncoding.openPayments(rows.order())
        && openPayments.stream()
            .allMatch(row -> context.get(Table.OPEN_PAYMENTS, row.id()).checkAt() != null)
        && (!hasOtherRows || isUnchanged(now, context));
  }

  /**
   * Compares all rows, and not only the order's. Schema version 5 records an overpayment without
   * changing the order, and somebody's own store might read the tables at different moments.
   */
  private boolean isUnchanged(OrderRows now, Rows others) {
    return now.equals(rows)
        && areUnchanged(Table.SHIPMENT_ITEMS, shipmentItems, others)
        && areUnchanged(Table.OUTSIDE_PAYMENTS, ledger.payments(), others)
        && areUnchanged(Table.REPAYMENTS, ledger.entries(), others);
  }

  private static <R extends Row> boolean areUnchanged(Table<R> table, List<R> known, Rows now) {
    return known.stream().allMatch(row -> row.equals(now.find(table, row.id())));
  }

  /** Returns the order at the time of the read. */
  public StoredOrder stored() {
    return new StoredOrder(
        rows, OrderDecoder.decode(rows, exchanges).with(loadLedger(rows, null).ledger()));
  }

  /** Loads the ledger, which is read-only without a context. */
  LedgerPersistence loadLedger(OrderRows current, @Nullable DecisionContext context) {
    var loaded = new LedgerPersistence(current, ledger, context);
    String paymentId = current.payment().reference();
    int payments = ledger.payments().size();
    if (paymentId != null
        && (payments == 0 || (payments == 1 && current.order().outsideAmount() == null))) {
      var outline = new OrderOutline(current);
      loaded.assumePaid(paymentId, outline.providerPart(), outline.held());
    }
    return loaded;
  }

  OrderRows current(DecisionContext context) {
    return new OrderRows(
        context.get(Table.ORDERS, rows.order().id()),
        rows.items().stream().map(item -> context.get(Table.ORDER_ITEMS, item.id())).toList(),
        context.get(Table.PAYMENTS, rows.payment().id()));
  }
}
