package io.orderingengine.contract.model;

import io.orderingengine.contract.model.drivers.EntityNumbers;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.model.rules.ModelState;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.CouponProductRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats a store's rows as text lines, for comparison with the model's state. */
public final class StoreRowFormatter {
  private static final int CHUNK = 1_000;
  private static final Pattern PRODUCT = Pattern.compile("(\\d+):(-?\\d+)");

  private final StoreQueries queries;
  private final EntityNumbers numbers;
  private final UnaryOperator<Instant> withoutDrift;
  private final List<String> lines = new ArrayList<>();

  private StoreRowFormatter(
      StoreQueries queries, EntityNumbers numbers, UnaryOperator<Instant> withoutDrift) {
    this.queries = queries;
    this.numbers = numbers;
    this.withoutDrift = withoutDrift;
  }

  /**
   * Returns the sorted lines.
   *
   * @param withoutDrift converts the times that an order's sequence may move
   */
  public static List<String> of(
      StoreQueries queries, EntityNumbers numbers, UnaryOperator<Instant> withoutDrift) {
    var rows = new StoreRowFormatter(queries, numbers, withoutDrift);
    rows.readUsers();
    rows.readCatalog();
    rows.readCoupons();
    rows.readOrders();
    rows.add(Table.EVENTS, rows::event);
    rows.readSales();
    return rows.lines.stream().sorted().toList();
  }

  private void readSales() {
    Map<List<Object>, Long> sales = new HashMap<>();
    for (SalesRow row : queries.chunk(Table.SALES, 0, Integer.MAX_VALUE)) {
      Matcher product = PRODUCT.matcher(row.units());
      while (product.find()) {
        Long number = number(Kind.PRODUCT, Long.valueOf(product.group(1)));
        sales.merge(List.of(number, row.createdAt()), Long.valueOf(product.group(2)), Long::sum);
      }
    }
    ModelState.addSales(sales, lines);
  }

  /**
   * Returns whether a row is a write-off that changed no stock. The stock history omits such rows.
   */
  private static boolean isZeroUnitWriteOff(Row row) {
    return row instanceof StockAdjustmentRow entry && entry.units() == 0 && entry.orderId() != null;
  }

  private <R extends Row> void add(Table<R> table, Function<R, String> line) {
    long after = 0;
    List<R> chunk;
    do {
      chunk = queries.chunk(table, after, CHUNK);
      chunk.stream()
          .filter(row -> !isZeroUnitWriteOff(row))
          .forEach(row -> lines.add(line.apply(row)));
      after = chunk.isEmpty() ? after : chunk.get(chunk.size() - 1).id();
    } while (chunk.size() == CHUNK);
  }

  private Long number(Kind kind, Long id) {
    return id == null ? null : (Long) numbers.number(kind, id);
  }

  private Instant sequenced(Instant time) {
    return time == null ? null : withoutDrift.apply(time);
  }

  private void readUsers() {
    add(
        Table.USERS,
        u ->
            ResultFormat.line(
                "user",
                number(Kind.USER, u.id()),
                u.name(),
                u.email(),
                u.externalId(),
                u.createdAt(),
                u.modifiedAt()));
    add(
        Table.BALANCES,
        b ->
            ResultFormat.line(
                "balance",
                number(Kind.USER, b.userId()),
                b.balance(),
                b.createdAt(),
                sequenced(b.modifiedAt())));
    add(
        Table.BALANCE_HISTORIES,
        h ->
            ResultFormat.line(
                "history",
                number(Kind.USER, h.balanceId()),
                h.transactionType(),
                h.amount(),
                number(Kind.ISSUED, h.issuedCouponId()),
                number(Kind.ORDER, h.orderId()),
                sequenced(h.createdAt())));
  }

  private void readCatalog() {
    add(
        Table.PRODUCTS,
        p ->
            ResultFormat.line(
                "product",
                number(Kind.PRODUCT, p.id()),
                p.name(),
                p.externalId(),
                p.createdAt(),
                p.modifiedAt()));
    add(Table.PRODUCT_OPTIONS, this::option);
    add(
        Table.INCOMING_STOCK,
        i -> ResultFormat.line("incoming", number(Kind.OPTION, i.productDetailId()), i.units()));
    add(
        Table.STOCK_ADJUSTMENTS,
        a ->
            ResultFormat.line(
                "adjustment",
                number(Kind.OPTION, a.productDetailId()),
                a.units(),
                number(Kind.ORDER, a.orderId()),
                a.orderId() == null ? a.createdAt() : sequenced(a.createdAt())));
  }

  private String option(ProductOptionRow o) {
    return ResultFormat.line(
        "option",
        number(Kind.OPTION, o.id()),
        number(Kind.PRODUCT, o.productId()),
        o.price(),
        o.stock(),
        orZero(o.shortage()),
        o.onSale(),
        o.perCustomer(),
        number(Kind.OPTION, o.limitCounterId()),
        o.itemName(),
        o.externalId(),
        o.createdAt(),
        sequenced(o.modifiedAt()));
  }

  private void readCoupons() {
    add(Table.COUPONS, this::coupon);
    add(Table.ISSUED_COUPONS, this::issued);
  }

  private String coupon(CouponRow c) {
    return ResultFormat.line(
        "coupon",
        number(Kind.COUPON, c.id()),
        c.name(),
        terms(c),
        c.quantity(),
        c.openingQuantity(),
        c.validityMicros() / 1_000_000,
        c.issueFrom(),
        c.issueUntil(),
        c.usableUntil(),
        c.externalId(),
        c.createdAt(),
        sequenced(c.modifiedAt()));
  }

  private Call.Terms terms(CouponRow c) {
    if (c.percent() < 0) {
      CouponProductRow listed = queries.couponProducts(c.id()).get(0);
      var scope = new Call.Scope(number(Kind.PRODUCT, listed.productId()), listed.isExcluded());
      long percent = -1 - c.percent();
      long minimum = Long.MAX_VALUE - c.minimumOrder();
      return percent > 0
          ? new Call.Terms(percent, true, c.highestDiscount(), minimum, scope)
          : new Call.Terms(c.highestDiscount(), false, null, minimum, scope);
    }
    if (c.percent() > 0) {
      return new Call.Terms(c.percent(), true, c.highestDiscount(), c.minimumOrder());
    }
    long fixed = c.minimumOrder() == 0 ? c.discountPrice() : c.highestDiscount();
    return new Call.Terms(fixed, false, null, c.minimumOrder());
  }

  private String issued(IssuedCouponRow i) {
    return ResultFormat.line(
        "issued",
        number(Kind.ISSUED, i.id()),
        number(Kind.USER, i.userId()),
        number(Kind.COUPON, i.couponId()),
        i.status(),
        sequenced(i.usedAt()),
        i.expiredAt(),
        sequenced(i.createdAt()));
  }

  private void readOrders() {
    add(Table.ORDERS, this::order);
    add(
        Table.ORDER_ITEMS,
        i ->
            ResultFormat.line(
                "item",
                number(Kind.ORDER, i.orderId()),
                number(Kind.OPTION, i.productDetailId()),
                i.name(),
                i.unitPrice(),
                i.quantity(),
                i.discountShare(),
                i.charge(),
                i.refunded(),
                i.restocked()));
    add(Table.PAYMENTS, this::payment);
    add(
        Table.ORDER_REPLACEMENTS,
        r ->
            ResultFormat.line(
                "replacement",
                number(Kind.ORDER, r.replacedOrderId()),
                number(Kind.ORDER, r.orderId()),
                r.replacements()));
    readMetadata();
    add(
        Table.CUSTOMER_LIMITS,
        l ->
            ResultFormat.line(
                "limit",
                number(Kind.USER, l.userId()),
                number(Kind.OPTION, l.productDetailId()),
                l.mostUnits(),
                l.unitsLeft()));
    add(Table.REFUNDS, this::refund);
    readRepayments();
    add(
        Table.OUTSIDE_PAYMENTS,
        p ->
            ResultFormat.line(
                "paid",
                p.reference(),
                number(Kind.ORDER, p.orderId()),
                p.received(),
                p.isRefused(),
                sequenced(p.createdAt()),
                sequenced(p.modifiedAt())));
  }

  /** Adds a line for each key, and omits the empty rows that removed keys leave. */
  private void readMetadata() {
    for (OrderMetadataRow row : queries.chunk(Table.ORDER_METADATA, 0, Integer.MAX_VALUE)) {
      if (row.metadataKey() != null || row.metadataValue() != null) {
        Long order = number(Kind.ORDER, row.orderId());
        lines.add(ResultFormat.line("metadata", order, row.metadataKey(), row.metadataValue()));
      }
    }
  }

  private String refund(RefundRow r) {
    return ResultFormat.line(
        "refund",
        number(Kind.ORDER, r.orderId()),
        r.amount(),
        orZero(r.balanceAmount()),
        orZero(r.releasedAmount()),
        orZero(r.deductedAmount()),
        sequenced(r.createdAt()));
  }

  private static long orZero(Long amount) {
    return amount == null ? 0 : amount;
  }

  /**
   * Adds a line with each order's total pending refunds. Also adds an error line if a payment's
   * refunds exceed the amount received.
   */
  private void readRepayments() {
    Map<String, Long> left = new HashMap<>();
    queries
        .chunk(Table.OUTSIDE_PAYMENTS, 0, Integer.MAX_VALUE)
        .forEach(payment -> left.put(payment.reference(), payment.received()));
    List<RepaymentRow> rows = queries.chunk(Table.REPAYMENTS, 0, Integer.MAX_VALUE);
    rows.stream()
        .filter(row -> row.failedAt() == null)
        .forEach(row -> left.merge(row.reference(), -row.amount(), Long::sum));
    Map<Long, BigInteger> owed = new HashMap<>();
    for (RepaymentRow row : rows) {
      if (row.doneAt() == null) {
        owed.merge(
            number(Kind.ORDER, row.orderId()), BigInteger.valueOf(row.amount()), BigInteger::add);
        if (row.amount() <= 0 || left.get(row.reference()) < 0) {
          lines.add(ResultFormat.line("not covered by its payment:", row));
        }
      }
    }
    lines.addAll(owed(owed));
  }

  /** Returns one line per order with the order's total pending refunds. */
  public static List<String> owed(Map<Long, BigInteger> byOrder) {
    return byOrder.entrySet().stream()
        .map(sum -> ResultFormat.line("owed", sum.getKey(), sum.getValue()))
        .sorted()
        .toList();
  }

  private String order(OrderRow o) {
    return ResultFormat.line(
        "order",
        number(Kind.ORDER, o.id()),
        number(Kind.USER, o.userId()),
        number(Kind.ISSUED, o.issuedCouponId()),
        o.status(),
        o.totalAmount(),
        o.discountAmount(),
        o.paymentAmount(),
        o.feeAmount(),
        chosenBalancePart(o),
        o.otherRefunds(),
        o.keptAmount(),
        orZero(o.settledAmount()),
        orZero(o.deductedAmount()),
        o.externalId(),
        o.expiresAt(),
        sequenced(o.acceptedAt()),
        sequenced(o.shippedAt()),
        o.holds(),
        o.termDays(),
        numbers.version(o.version()),
        sequenced(o.createdAt()),
        sequenced(o.modifiedAt()));
  }

  private static Long chosenBalancePart(OrderRow o) {
    long part =
        orZero(o.chosenBalanceAmount() == null ? o.balanceAmount() : o.chosenBalanceAmount());
    return part == 0 ? null : (Long) part;
  }

  private String payment(PaymentRow p) {
    return ResultFormat.line(
        "payment",
        number(Kind.ORDER, p.orderId()),
        p.status(),
        p.amount(),
        sequenced(p.paidAt()),
        p.reference(),
        sequenced(p.createdAt()),
        sequenced(p.modifiedAt()));
  }

  private String event(EventRow e) {
    return ResultFormat.line(
        "event",
        e.type(),
        number(subject(e.type()), e.subjectId()),
        e.userId() == 0 ? (Long) 0L : number(Kind.USER, e.userId()),
        e.amount(),
        numbers.version(e.version()),
        isSequenced(e.type()) ? sequenced(e.createdAt()) : e.createdAt());
  }

  private static boolean isSequenced(EventType type) {
    return subject(type) == Kind.ORDER
        || type == EventType.COUPON_ISSUED
        || type.name().startsWith("BALANCE_");
  }

  private static Kind subject(EventType type) {
    return switch (type) {
      case USER_REGISTERED,
          BALANCE_TOPPED_UP,
          BALANCE_WITHDRAWN,
          PAYOUT_RETURNED,
          USER_CHANGED,
          USER_ERASED ->
          Kind.USER;
      case PRODUCT_ADDED, PRODUCT_RENAMED -> Kind.PRODUCT;
      case OPTION_ADDED,
          PRICE_CHANGED,
          STOCK_ADJUSTED,
          PURCHASE_LIMIT_CHANGED,
          SALE_OPENED,
          SALE_CLOSED ->
          Kind.OPTION;
      case COUPON_CREATED, COUPON_EXTENDED, COUPON_RENAMED, COUPON_END_CHANGED, COUPON_STOPPED ->
          Kind.COUPON;
      case COUPON_ISSUED -> Kind.ISSUED;
      case ORDER_PLACED,
          ORDER_PAID,
          ORDER_REFUNDED,
          ORDER_CANCELLED,
          ORDER_EXPIRED,
          ORDER_SHIPPED,
          ORDER_PARTLY_SHIPPED,
          ORDER_SHIPMENT_VOIDED,
          ORDER_EXCHANGED,
          ORDER_REOPENED,
          ORDER_HELD,
          ORDER_RELEASED,
          ORDER_METADATA_CHANGED,
          ORDER_MONEY_CHANGED,
          ORDER_COUPON_RETURNED,
          ORDER_DEADLINE_CHANGED,
          ORDER_EDIT_PENDING,
          ORDER_EDITED,
          ORDER_EDIT_DROPPED,
          ORDER_ACCEPTED ->
          Kind.ORDER;
    };
  }
}
