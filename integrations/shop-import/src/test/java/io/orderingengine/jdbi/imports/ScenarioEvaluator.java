package io.orderingengine.jdbi.imports;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the {@code then} lines of an {@link ImportScenario} against an imported shop. The order
 * of the lines matters, because many of them run a command, such as cancelling an order.
 */
final class ScenarioEvaluator {
  private static final PageRequest ALL = PageRequest.oldestFirst(100);

  private final Map<String, Function<Matcher, Object>> steps = new HashMap<>();
  private final OrderingEngine engine;
  private final StoreQueries rows;
  private final ImportReport report;

  ScenarioEvaluator(OrderingEngine engine, StoreQueries rows, ImportReport report) {
    this.rows = rows;
    this.engine = engine;
    this.report = report;
    addRefundSteps();
    addPaymentSteps();
    addOrderSteps();
    addSalesSteps();
  }

  /**
   * Evaluates a line such as {@code cancel order 1 = nothing}, and returns the line with the actual
   * result after the equals sign.
   */
  String evaluate(String line) {
    String question = line.substring(0, line.lastIndexOf(" = "));
    for (var known : steps.entrySet()) {
      Matcher words = Pattern.compile(known.getKey().replace("*", "(\\S+)")).matcher(question);
      if (words.matches()) {
        return question + " = " + known.getValue().apply(words);
      }
    }
    throw new IllegalArgumentException("not understood: " + question);
  }

  private void addRefundSteps() {
    steps.put("cancel order *", words -> describeRefunds(order(words, 1), engine.orders()::cancel));
    steps.put(
        "return * of option * in order *",
        words -> {
          var item = ReturnedItem.toStock(option(words, 2), number(words, 1));
          return describeRefunds(
              order(words, 3),
              id ->
                  engine
                      .orders()
                      .grantRefund(id, NewRefund.empty().item(item), UUID.randomUUID().toString()));
        });
    steps.put(
        "account of order *",
        words -> {
          OrderAccount account = engine.orders().account(order(words, 1)).orElseThrow();
          return "%s sold, %s refunded"
              .formatted(account.sales().amount(), account.refunds().amount());
        });
    steps.put("owed for order *", words -> money(0, pendingRefunds(order(words, 1))));
    steps.put("told to return money for order *", words -> yes(isToReturn(words.group(1))));
  }

  private void addPaymentSteps() {
    steps.put("the report advises *", words -> yes(report.toString().contains(words.group(1))));
    steps.put("returned to * for order *", words -> returned(words.group(1), order(words, 2)));
    steps.put(
        "payment * belongs to order",
        words ->
            engine.orders().findByPaymentReference(words.group(1)).map(Order::id).orElse(null));
    steps.put(
        "payment * is reported again for order *",
        words -> describeRefunds(order(words, 2), id -> payInFull(id, words.group(1))));
    steps.put(
        "payment * of * arrives for order *",
        words -> {
          Money amount = Money.of(number(words, 2));
          return done(
              engine
                  .payments()
                  .record(order(words, 3), PaymentEvent.received(words.group(1), amount)));
        });
    steps.put(
        "payment * pays a new order of user *",
        words -> {
          Checkout cart = Checkout.by(user(words, 2)).item(ProductOptionId.of(1), 1);
          OrderId id = engine.orders().place(cart).orElseThrow().id();
          return done(payInFull(id, words.group(1)));
        });
  }

  private void addOrderSteps() {
    steps.put("status of order *", words -> find(order(words, 1)).status());
    steps.put("day of order *", words -> day(find(order(words, 1)).createdAt()));
    steps.put(
        "order * waits for its shipment",
        words ->
            yes(
                engine
                    .orders()
                    .find(order(words, 1))
                    .filter(order -> order.state() == OrderState.AWAITING_SHIPMENT)
                    .isPresent()));
    steps.put(
        "names in order *",
        words -> names(find(order(words, 1))).collect(Collectors.joining(" + ")));
    steps.put(
        "expire unpaid orders",
        words ->
            engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders());
  }

  private void addSalesSteps() {
    steps.put("somebody sees *", words -> yes(allNames().anyMatch(words.group(1)::equals)));
    steps.put(
        "stock of option *",
        words -> engine.catalog().findOption(option(words, 1)).orElseThrow().stock());
    steps.put("buy * of option * by user *", words -> buy(cart(words)));
    steps.put(
        "buy * of option * by user * with coupon *",
        words -> buy(cart(words).coupon(IssuedCouponId.of(number(words, 4)))));
    steps.put(
        "issue coupon * to user *",
        words -> done(engine.coupons().issue(CouponId.of(number(words, 1)), user(words, 2))));
    steps.put("last day of coupon *", words -> lastDay(IssuedCouponId.of(number(words, 1))));
  }

  private static long number(Matcher words, int group) {
    return Long.parseLong(words.group(group));
  }

  private static OrderId order(Matcher words, int group) {
    return OrderId.of(number(words, group));
  }

  private static ProductOptionId option(Matcher words, int group) {
    return ProductOptionId.of(number(words, group));
  }

  private static UserId user(Matcher words, int group) {
    return UserId.of(number(words, group));
  }

  private static String yes(boolean is) {
    return is ? "yes" : "no";
  }

  private static String done(Outcome<?> outcome) {
    return outcome.isAccepted() ? "accepted" : "refused";
  }

  private static LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC);
  }

  private Order find(OrderId id) {
    return engine.orders().find(id).orElseThrow();
  }

  private long balance(UserId id) {
    return engine.balances().find(id).orElseThrow().amount().amount();
  }

  private Outcome<Order> payInFull(OrderId id, String paymentId) {
    return engine.payments().record(id, PaymentEvent.received(paymentId, find(id).paymentAmount()));
  }

  private long pendingRefunds(OrderId id) {
    return engine.payments().pendingRefunds(id).stream()
        .mapToLong(each -> each.amount().amount())
        .sum();
  }

  private long repayments(OrderId id) {
    return rows.ofOrders(Table.REPAYMENTS, RowIds.of(id.value())).stream()
        .mapToLong(RepaymentRow::amount)
        .sum();
  }

  private long returned(String payment, OrderId id) {
    return rows.ofOrders(Table.REPAYMENTS, RowIds.of(id.value())).stream()
        .filter(each -> each.reference().equals(payment))
        .mapToLong(RepaymentRow::amount)
        .sum();
  }

  /**
   * Runs a command on an order, and describes how much it refunded to the balance and how much
   * through the provider.
   */
  private String describeRefunds(OrderId id, Function<OrderId, Outcome<?>> command) {
    UserId buyer = find(id).userId();
    long balance = balance(buyer);
    long outside = repayments(id);
    Outcome<?> unused = command.apply(id);
    return money(balance(buyer) - balance, repayments(id) - outside);
  }

  private static String money(long toBalance, long outside) {
    String parts =
        Stream.of(toBalance + " balance", outside + " outside")
            .filter(part -> !part.startsWith("0 "))
            .collect(Collectors.joining(" and "));
    return parts.isEmpty() ? "nothing" : parts;
  }

  /** Returns whether the import report advises a refund for the order or for any payment. */
  private boolean isToReturn(String order) {
    return report.findings().stream()
        .filter(each -> each.row().equals("order " + order) || each.row().startsWith("payment "))
        .anyMatch(each -> each.solution().matches("(.*[:;,.] )?(return|refund) .*"));
  }

  private Stream<Product> products() {
    return Page.stream(ALL, engine.catalog()::page);
  }

  /** Returns the product names of an order's items, without the option values. */
  private static Stream<String> names(Order order) {
    return order.items().stream().map(OrderItem::name).map(name -> name.replaceFirst(", .*", ""));
  }

  private Stream<String> allNames() {
    Stream<Order> orders = Page.stream(ALL, page -> engine.orders().page(OrderQuery.all(), page));
    return Stream.concat(products().map(Product::name), orders.flatMap(ScenarioEvaluator::names));
  }

  private Checkout cart(Matcher words) {
    engine.balances().topUp(user(words, 3), Money.of(1_000_000)).orElseThrow();
    return Checkout.by(user(words, 3)).item(option(words, 2), number(words, 1));
  }

  private String buy(Checkout cart) {
    return engine
        .orders()
        .checkout(cart)
        .fold(order -> order.paymentAmount().toString(), refusal -> "refused");
  }

  /** Returns the last day on which an issued coupon is still valid at noon. */
  private LocalDate lastDay(IssuedCouponId id) {
    IssuedCoupon issued = engine.coupons().findIssued(id).orElseThrow();
    Instant forAll = engine.coupons().find(issued.couponId()).orElseThrow().usableUntil();
    Instant end =
        forAll == null || forAll.isAfter(issued.expiresAt()) ? issued.expiresAt() : forAll;
    return day(end.minus(Duration.ofHours(12)));
  }
}
