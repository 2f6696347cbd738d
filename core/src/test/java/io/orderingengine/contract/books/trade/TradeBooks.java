package io.orderingengine.contract.books.trade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.books.BooksVerifier;
import io.orderingengine.contract.books.OrderHistoryInvariants;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** A shop's balances, stock and limited coupon, as they follow from the books of its orders. */
public final class TradeBooks {
  public static final LocalDate DAY = LocalDate.of(2026, 3, 1);
  static final ShopFacade.Voucher CODE_TERMS = new ShopFacade.Voucher(0, 0, 17);
  private static final long BALANCE = 1_000_000;
  private static final long COUPONS = 2;
  static final long HIGH_LIMIT = 1_000;

  public final List<UserId> users = new ArrayList<>();
  public final List<ProductOptionId> options = new ArrayList<>();
  public final List<TradedOrder> orders = new ArrayList<>();
  final Map<ProductOptionId, Long> prices = new HashMap<>();
  final CouponId code;

  /** The units of each option that were supplied and not discarded. */
  final Map<ProductOptionId, Long> supply = new HashMap<>();

  TradeBooks(OrderingEngine engine) {
    for (long price : List.of(333L, 1_000L, 1_501L)) {
      NewUser user = NewUser.named("Ada").openingBalance(Money.of(BALANCE));
      users.add(engine.users().register(user).orElseThrow().id());
      NewProduct shirt = NewProduct.named("Shirt", Money.of(price), 14);
      ProductOption option = engine.catalog().add(shirt).orElseThrow().options().get(0);
      options.add(option.id());
      prices.put(option.id(), price);
      supply.put(option.id(), option.stock());
    }
    limit(engine, HIGH_LIMIT);
    code =
        engine
            .coupons()
            .create(NewCoupon.percent(CODE_TERMS.percent(), COUPONS))
            .orElseThrow()
            .id();
  }

  long sum(ToLongFunction<TradedOrder> amount) {
    return orders.stream().mapToLong(amount).sum();
  }

  /** Sets one purchase limit that all options share. */
  void limit(OrderingEngine engine, long units) {
    engine.catalog().limitPerCustomer(options, units).orElseThrow();
  }

  long available(ProductOptionId option) {
    return supply.get(option)
        - sum(order -> order.units(option, true) + order.units(option, false));
  }

  long balance(UserId user) {
    return BALANCE
        + sum(
            order ->
                order.user.equals(user)
                    ? order.credited - order.pointsHeld() - order.collected
                    : 0);
  }

  List<UserId> couponHolders() {
    return orders.stream()
        .filter(order -> order.hasClaimedCoupon && (order.isPaid || !order.isCancelled))
        .map(order -> order.user)
        .toList();
  }

  boolean mayClaim(UserId user) {
    return couponHolders().contains(user)
        ? orders.stream()
            .noneMatch(order -> order.user.equals(user) && order.hasCoupon && !order.isCancelled)
        : couponHolders().size() < COUPONS;
  }

  static void verify(OrderingEngine engine, TradedOrder book) {
    Order order = engine.orders().find(book.id).orElseThrow();
    OrderAccount account = engine.orders().account(book.id).orElseThrow();
    Money owed =
        engine.payments().pendingRefunds(book.id).stream()
            .map(PendingRefund::amount)
            .reduce(Money.ZERO, Money::plus);
    assertThat(
            Stream.of(order.toPay(), owed, account.storeCredit(), account.revenue())
                .map(Money::amount))
        .as("due, owed, credit and net")
        .containsExactly(book.due(), book.owed(), book.credited, book.net());
    assertThat(List.of(account.writtenOff(), account.waived()))
        .as("written off and waived")
        .containsExactly(Money.of(book.writtenOff()), Money.of(book.waived));
    assertThat(order.heldFromBalance().plus(order.heldFromProviders()).plus(owed).amount())
        .as("what the customer has paid from her balance, cards and bank account")
        .isEqualTo(book.paidByCustomer());
    assertThat(book.paidByCustomer() + order.toPay().amount())
        .as("the customer owes whatever she has gained")
        .isNotNegative();
    assertThat(order.status())
        .isEqualTo(
            book.isCancelled
                ? OrderStatus.CANCELLED
                : book.isPaid ? OrderStatus.PAID : OrderStatus.PLACED);
    if (book.isConfirmed()) {
      assertThat(order.refundableAmount().amount())
          .as("refundable")
          .isEqualTo(book.price - book.granted());
      assertThat(order.items().stream().map(OrderItem::toShip).toList())
          .as("to ship")
          .isEqualTo(book.lines.stream().map(line -> line.toShip).toList());
    }
    if (book.mayShip() && (!book.isPaid || book.net() > 0) && book.hasUnits()) {
      assertThat(order.state() == OrderState.AWAITING_SHIPMENT)
          .as("%s awaits shipment", order.state())
          .isEqualTo(book.lines.stream().anyMatch(line -> line.toShip > 0));
    }
    OrderHistoryInvariants.assertPlausible(order, engine.orders().history(book.id));
  }

  /** Asserts that the balances match, and that the lists show exactly the outstanding amounts. */
  void verifyMoney(OrderingEngine engine) {
    for (UserId user : users) {
      assertThat(engine.balances().find(user).orElseThrow().amount().amount())
          .as("balance")
          .isEqualTo(balance(user));
    }
    assertThat(ids(engine.reports()::reversedOrders))
        .as("reversed orders")
        .isEqualTo(outstanding(order -> !order.isUnpaid()));
    assertThat(ids(page -> TestReads.openInvoices(engine, page)))
        .as("open invoices")
        .isEqualTo(
            outstanding(
                order -> order.isUnpaid() && (order.isInvoiced || order.unitsToShip() == 0)));
  }

  private static List<OrderId> ids(Function<PageRequest, Page<Order>> list) {
    return Page.stream(PageRequest.oldestFirst(3), list).map(Order::id).toList();
  }

  List<OrderId> outstanding(Predicate<TradedOrder> filter) {
    return orders.stream()
        .filter(filter.and(order -> order.outstanding() > 0))
        .map(order -> order.id)
        .toList();
  }

  void verify(OrderingEngine engine, LocalDate today) {
    for (ProductOptionId option : options) {
      long reserved = sum(order -> order.units(option, false));
      long available = available(option);
      assertThat(engine.catalog().stockLevel(option))
          .contains(new StockLevel(option, available + reserved, reserved, available, 0));
    }
    for (UserId user : users) {
      assertThat(engine.coupons().findIssued(code, user).isPresent())
          .as("holds the coupon")
          .isEqualTo(couponHolders().contains(user));
    }
    assertThat(engine.coupons().find(code).orElseThrow().remaining())
        .as("coupons")
        .isEqualTo(COUPONS - couponHolders().size());
    Totals totals = BooksVerifier.assertDaysAddUp(engine, DAY, today, ZoneOffset.UTC).total();

    BooksVerifier.assertAccountsAddUp(engine, totals);
    BalanceTotals balances = engine.reports().balances(DAY, today, ZoneOffset.UTC).total();
    assertThat(Stream.of(balances.storeCredit(), balances.closing()).map(Money::amount))
        .as("store credit and all balances")
        .containsExactly(
            sum(order -> order.credited), users.stream().mapToLong(this::balance).sum());
    assertThat(engine.audit().drifts()).isEmpty();
  }
}
