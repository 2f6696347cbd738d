package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.coupon.CouponIssuer;
import io.orderingengine.internal.command.ledger.LedgerEntryEncoding;
import io.orderingengine.internal.command.ledger.LedgerPersistence;
import io.orderingengine.internal.command.ledger.StoredLedger;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.OpenPaymentRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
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
    @Nullable CouponClaimRow claim) {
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
        /* claim= */ null);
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
                  /* claim= */ null);
            })
        .toList();
  }

  /** Returns an order's open payments, oldest first. */
  public static List<OpenPaymentRow> openPayments(OrderRow order, StoreQueries queries) {
    return NullableAmounts.zeroIfNull(order.openPayments()) == 0
        ? List.of()
        : queries.openPayments(order.id()).stream()
            .filter(row -> row.checkAt() != null)
            .sorted(Comparator.comparing(OpenPaymentRow::createdAt))
            .toList();
  }

  public static boolean hasProviderPayments(OrderRows rows) {
    return hasProviderPayments(rows.order(), rows.payment());
  }

  private static boolean hasProviderPayments(OrderRow order, PaymentRow payment) {
    return order.outsideAmount() != null || payment.reference() != null;
  }

  /** Reads the rows again, except the claim. */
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
    return coupon != null && mayBeUnpaid ? with(CouponIssuer.claimOf(coupon, queries)) : this;
  }

  private PrefetchedOrder with(@Nullable CouponClaimRow known) {
    return new PrefetchedOrder(
        rows, hasLedger, ledger, openPayments, shipmentItems, writeOffs, exchanges, credits, known);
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
    if (hasLedger) {
      keys.row(Table.SETTINGS, SettingRow.REFUND_TRACKING);
      keys.rows(Table.OUTSIDE_PAYMENTS, RowIds.of(ledger.payments(), OutsidePaymentRow::id));
      keys.rows(Table.REPAYMENTS, RowIds.of(ledger.entries(), RepaymentRow::id));
    }
    return rows.order().settledAmount() == null
        ? keys
        : keys.row(Table.BALANCES, rows.order().userId());
  }

  /** Returns whether the prefetched rows still include every row that the order needs. */
  public boolean isCurrent(DecisionContext context) {
    OrderRow order = context.get(Table.ORDERS, rows.order().id());
    return (order.issuedCouponId() == null
            || order.issuedCouponId().equals(rows.order().issuedCouponId()))
        && NullableAmounts.zeroIfNull(order.openPayments())
            == NullableAmounts.zeroIfNull(rows.order().openPayments())
        && openPayments.stream()
            .allMatch(row -> context.get(Table.OPEN_PAYMENTS, row.id()).checkAt() != null)
        && areShipmentsCurrent(order, context)
        && isLedgerCurrent(order, context);
  }

  /**
   * Returns whether the prefetched shipments are complete. Every shipment increments the order's
   * version.
   */
  private boolean areShipmentsCurrent(OrderRow order, DecisionContext context) {
    return order.version() == rows.order().version() || !current(context).hasShipmentItems();
  }

  /**
   * Returns whether the prefetched ledger is up to date. Payments are compared in addition to the
   * order's version, because engines on schema version 5 record an overpayment without incrementing
   * the version.
   */
  private boolean isLedgerCurrent(OrderRow order, DecisionContext context) {
    return hasLedger
        ? order.version() == rows.order().version()
            && ledger.payments().stream()
                .allMatch(row -> row.equals(context.find(Table.OUTSIDE_PAYMENTS, row.id())))
        : !hasProviderPayments(order, context.get(Table.PAYMENTS, rows.payment().id()));
  }

  /**
   * Loads the ledger. The prefetched ledger entries are replaced by their current rows from {@code
   * context}.
   */
  LedgerPersistence loadLedger(OrderRows current, DecisionContext context) {
    List<RepaymentRow> entries =
        ledger.entries().stream().map(row -> context.get(Table.REPAYMENTS, row.id())).toList();
    return load(
        current, new StoredLedger(ledger.payments(), entries, ledger.paymentIds()), context);
  }

  /** Returns the order at the time of the read. */
  public StoredOrder stored() {
    return new StoredOrder(
        rows, OrderDecoder.decode(rows, exchanges).with(load(rows, ledger, null).ledger()));
  }

  private static LedgerPersistence load(
      OrderRows rows, StoredLedger stored, @Nullable DecisionContext context) {
    var loaded = new LedgerPersistence(rows, stored, context);
    String paymentId = rows.payment().reference();
    int payments = stored.payments().size();
    if (paymentId != null
        && (payments == 0 || (payments == 1 && rows.order().outsideAmount() == null))) {
      var outline = new OrderOutline(rows);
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
