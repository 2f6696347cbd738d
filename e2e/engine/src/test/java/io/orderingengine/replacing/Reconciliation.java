package io.orderingengine.replacing;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an engine with the books, and with the provider's records. */
record Reconciliation(OrderingEngine engine, Books books, CardProvider provider) {
  private static final Set<EventType> BOOKED_EVENTS =
      Set.of(
          EventType.ORDER_PLACED,
          EventType.ORDER_ACCEPTED,
          EventType.ORDER_PAID,
          EventType.ORDER_REFUNDED,
          EventType.ORDER_CANCELLED,
          EventType.ORDER_EXPIRED);

  /** Fails without AssertJ, which would take most of the time of these many comparisons. */
  static void expect(String what, Object actual, Object booked) {
    if (!Objects.equals(actual, booked)) {
      throw new AssertionError(what + " is " + actual + ", but the books have " + booked);
    }
  }

  static void expect(String what, Money actual, long booked) {
    expect(what, actual, Money.of(booked));
  }

  /** Compares what any call can change. */
  void compareState() {
    books.deposits.keySet().forEach(this::compareUser);
    books.articles.forEach(this::compareStock);
    books.campaigns.forEach(this::compareCoupon);
    expect("the order count", engine.orders().count(OrderQuery.all(), 1_000), books.orders.size());
    books.orders.forEach(this::compareOrder);
  }

  private void compareUser(UserId user) {
    Money balance = engine.balances().find(user).orElseThrow().amount();
    expect("the balance of user " + user, balance, books.balance(user, null));
    Checkout tooMany = Checkout.by(user).item(books.articles.get(0).id, Trade.LIMIT + 1);
    List<Long> left =
        engine.orders().quotePlace(tooMany).problems().stream()
            .filter(CustomerLimitReached.class::isInstance)
            .map(problem -> ((CustomerLimitReached) problem).left())
            .toList();
    expect("the purchase limit of user " + user, left, List.of(books.allowance(user, null)));
  }

  private void compareStock(Books.Article article) {
    long available = books.stock(article, null);
    long reserved =
        books
            .live(null)
            .flatMap(order -> order.lines.stream())
            .mapToLong(line -> line.article == article ? line.toShip : 0)
            .sum();
    expect(
        "the stock of " + article.name,
        engine.catalog().stockLevel(article.id).orElseThrow(),
        new StockLevel(article.id, available + reserved, reserved, available, 0));
  }

  private void compareCoupon(Books.Campaign campaign) {
    long remaining = engine.coupons().find(campaign.id()).orElseThrow().remaining();
    expect("the quantity of coupon " + campaign.id(), remaining, campaign.remaining());
    for (UserId user : books.deposits.keySet()) {
      expect(
          "the use of coupon " + campaign.id() + " by user " + user,
          engine
              .coupons()
              .findIssued(campaign.id(), user)
              .map(issued -> issued.status() == IssuedCouponStatus.USED),
          Optional.ofNullable(campaign.holders().get(user))
              .map(held -> books.isUsed(campaign, user, null)));
    }
  }

  private void compareOrder(BookedOrder booked) {
    Order order = engine.orders().find(booked.id).orElseThrow();
    String of = " of order " + booked.id;
    expect("the status" + of, order.status(), booked.status);
    expect("the price" + of, order.paymentAmount(), booked.price);
    expect("the discount" + of, order.discountAmount(), booked.discount);
    expect("the amount due" + of, order.toPay(), booked.due());
    var held = new Amounts(order.heldFromBalance(), order.heldFromProviders());
    expect("the money" + of, held, booked.held());
    expect(
        "the units to ship" + of,
        order.items().stream().map(OrderItem::toShip).toList(),
        booked.lines.stream().map(line -> line.toShip).toList());
    Money pending = sum(engine.payments().pendingRefunds(booked.id), PendingRefund::amount);
    expect(
        "the sum of the sent and pending refunds" + of,
        pending.plus(Money.of(provider.refunded(booked.id))),
        booked.received - booked.fromCard);
  }

  /** Compares what is derived from the state. Maintenance must have delivered all events. */
  void compareRecords(Collection<OrderingEvent> events) {
    for (BookedOrder order : books.orders) {
      compareHistory(order);
      compareAccount(order);
      compareEvents(order, events);
    }
    books.deposits.keySet().forEach(this::compareRecordsOf);
    compareTotals();
    compareSoldUnits();
    expect("the audit", engine.audit().drifts(), List.of());
  }

  private void compareHistory(BookedOrder order) {
    List<OrderHistoryEntry> history = engine.orders().history(order.id);
    String of = " in the history of order " + order.id;
    expect("the balance" + of, sum(history, OrderHistoryEntry::balanceChange), order.fromBalance);
    expect("the card" + of, sum(history, OrderHistoryEntry::providerChange), order.fromCard);
    expect(
        "an unexplained step" + of,
        history.stream().anyMatch(entry -> entry.type() == OrderHistoryType.UNEXPLAINED),
        false);
    expect(
        "the predecessor" + of,
        history.stream().flatMap(entry -> entry.replaces().stream()).toList(),
        Stream.ofNullable(order.predecessor).map(other -> other.id).toList());
    expect(
        "the successor" + of,
        history.stream().flatMap(entry -> entry.replacedBy().stream()).toList(),
        Stream.ofNullable(order.successor).map(other -> other.id).toList());
  }

  private void compareAccount(BookedOrder order) {
    OrderAccount account = engine.orders().account(order.id).orElseThrow();
    Totals booked = totals(order);
    expect(
        "the account of order " + order.id,
        List.of(account.sales(), account.refunds(), account.net(), account.amountDue()),
        List.of(
            booked.sales().total(),
            booked.refunds().total(),
            booked.net().total(),
            Money.of(order.due())));
  }

  private static void compareEvents(BookedOrder order, Collection<OrderingEvent> events) {
    List<String> delivered =
        events.stream()
            .filter(event -> order.id.equals(event.orderId()))
            .filter(event -> BOOKED_EVENTS.contains(event.type()))
            .map(event -> event.type() + (event.subtype() == null ? "" : " " + event.subtype()))
            .toList();
    expect("the event list of order " + order.id, delivered, order.events);
  }

  private void compareRecordsOf(UserId user) {
    List<BalanceEntry> entries = engine.balances().history(user, all()).items();
    expect("the history of " + user, sum(entries, BalanceEntry::amount), books.balance(user, null));
    List<OrderId> ids = books.orders.stream().map(order -> order.id).toList();
    expect(
        "the successor map of user " + user,
        engine.orders().forUser(user).successors(ids),
        books.orders.stream()
            .filter(order -> order.successor != null && order.user().equals(user))
            .collect(Collectors.toMap(order -> order.id, order -> order.successor.id)));
  }

  private void compareTotals() {
    LocalDate first = LocalDate.ofInstant(TestShop.START, ZoneOffset.UTC);
    expect(
        "the report",
        engine.reports().totals(first, first.plusDays(7), ZoneOffset.UTC).total(),
        books.orders.stream().map(Reconciliation::totals).reduce(Totals.ZERO, Totals::plus));
  }

  private static Totals totals(BookedOrder order) {
    if (order.sale == null) {
      return Totals.ZERO;
    }
    Money discount = Money.of(order.discount);
    Amounts refunds = order.sale.minus(order.held());
    return new Totals(
        1, order.sale, discount, Money.of(order.cart.fee()), refunds, Money.ZERO, Amounts.ZERO);
  }

  private void compareSoldUnits() {
    Map<String, Long> ranking =
        engine.catalog().bestSellers(Duration.ofDays(7), 10).stream()
            .collect(Collectors.toMap(best -> best.product().name(), BestSeller::units));
    for (Books.Article article : books.articles) {
      long stock = books.stock(article, null);
      long sold = ranking.getOrDefault(article.name, 0L);
      expect("the sold quantity of " + article.name, sold, article.supplied - stock);
      List<StockEntry> entries = engine.catalog().stockHistory(article.id, all()).items();
      long moved = entries.stream().mapToLong(StockEntry::units).sum();
      expect("the stock history of " + article.name, moved, stock);
    }
  }

  private static PageRequest all() {
    return PageRequest.oldestFirst(PageRequest.MAX_SIZE);
  }

  private static <T> Money sum(List<T> entries, Function<T, Money> amount) {
    return entries.stream().map(amount).reduce(Money.ZERO, Money::plus);
  }
}
