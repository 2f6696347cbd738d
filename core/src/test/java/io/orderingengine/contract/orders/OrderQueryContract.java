package io.orderingengine.contract.orders;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.SeededBugStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests order states, and the queries for orders, coupon holders and product options. */
@Tag("storage")
abstract class OrderQueryContract extends StoreContract {
  private final Map<OrderId, OrderState> states = new LinkedHashMap<>();
  private final Map<OrderId, CouponId> coupons = new HashMap<>();
  private final List<UserId> users = new ArrayList<>();
  private final Random random = new Random(63);
  private List<ProductOptionId> options;
  private List<CouponId> campaigns;

  @BeforeEach
  void openShop() {
    options = List.of(option(500, 1_000), option(500, 1_000));
    campaigns = List.of(coupon(100, 100), coupon(100, 100));
  }

  /**
   * Places an order for two units plus a fee. The order's timestamp is randomly either the same as
   * the previous order's or one second later.
   */
  private OrderId place(OrderState finalState) {
    clock.advance(Duration.ofSeconds(random.nextInt(2)));
    int campaign = random.nextInt(3);
    if (users.isEmpty() || campaign < 2) {
      users.add(user(100_000));
    }
    UserId user = users.get(users.size() - 1);
    Checkout cart = cart(user, options.get(random.nextInt(2)), 2).addFee(Money.of(50));
    if (campaign < 2) {
      cart = cart.coupon(engine.coupons().issue(campaigns.get(campaign), user).orElseThrow().id());
    }
    if (finalState == OrderState.EXPIRED) {
      cart = cart.payWithin(Duration.ofNanos(1_000));
    }
    OrderId id = engine.orders().place(cart).orElseThrow().id();
    states.put(id, finalState);
    if (campaign < 2) {
      coupons.put(id, campaigns.get(campaign));
    }
    return id;
  }

  private Order find(OrderId id) {
    return engine.orders().find(id).orElseThrow();
  }

  private OrderId paid(OrderState finalState) {
    OrderId id = place(finalState);
    var payment = PaymentEvent.received("pi_" + id, find(id).toPay());
    return engine.payments().record(id, payment).orElseThrow().id();
  }

  private OrderId accepted(OrderState finalState) {
    return engine.orders().acceptUnpaid(place(finalState)).orElseThrow().id();
  }

  private OrderId hold(OrderId id) {
    return engine.orders().hold(id, "review").orElseThrow().id();
  }

  private OrderId ship(OrderId id) {
    return engine.orders().ship(id).orElseThrow().id();
  }

  private void takeBack(OrderId id, long units) {
    var item = ReturnedItem.toStock(find(id).items().get(0).optionId(), units);
    engine.orders().grantRefund(id, NewRefund.empty().item(item), newKey()).orElseThrow();
  }

  private void chargeBack(OrderId id) {
    var chargeback = PaymentEvent.reversed("pi_" + id, "dp_" + id, Money.of(300));
    engine.payments().record(id, chargeback).orElseThrow();
  }

  /** Creates orders in every state, and reaches most states by several different paths. */
  private void placeOrdersInAllStates() {
    place(OrderState.AWAITING_PAYMENT);
    takeBack(accepted(OrderState.AWAITING_PAYMENT), 2); // only the fee is still due
    paid(OrderState.AWAITING_SHIPMENT);
    accepted(OrderState.AWAITING_SHIPMENT);
    takeBack(paid(OrderState.AWAITING_SHIPMENT), 1);
    engine.orders().pay(place(OrderState.AWAITING_SHIPMENT)).orElseThrow();
    hold(paid(OrderState.ON_HOLD));
    hold(accepted(OrderState.ON_HOLD));
    hold(place(OrderState.AWAITING_PAYMENT));
    chargeBack(hold(paid(OrderState.PAYMENT_REVERSED)));
    engine.orders().releaseHold(hold(paid(OrderState.AWAITING_SHIPMENT)), "review").orElseThrow();
    ship(accepted(OrderState.SHIPPED_UNPAID));
    ship(paid(OrderState.SHIPPED));
    takeBack(ship(paid(OrderState.SHIPPED)), 1);
    chargeBack(paid(OrderState.PAYMENT_REVERSED));
    chargeBack(ship(paid(OrderState.PAYMENT_REVERSED)));
    takeBack(paid(OrderState.REFUNDED), 2);
    takeBack(ship(paid(OrderState.REFUNDED)), 2);
    OrderId gift = paid(OrderState.REFUNDED);
    engine.orders().refundGoodwill(gift, find(gift).paymentAmount()).orElseThrow();
    engine.orders().cancel(place(OrderState.CANCELLED)).orElseThrow();
    engine.orders().cancel(paid(OrderState.CANCELLED)).orElseThrow();
    engine.orders().returnUnpaid(ship(accepted(OrderState.CANCELLED))).orElseThrow();
    OrderId late = place(OrderState.EXPIRED);
    place(OrderState.EXPIRED);
    clock.advance(Duration.ofSeconds(1));
    assertThat(expire(engine)).isEqualTo(2);
    engine.payments().record(late, PaymentEvent.received("late", Money.of(950))).orElseThrow();
    paid(OrderState.AWAITING_SHIPMENT);
    OrderId withOpenPayment = place(OrderState.AWAITING_SHIPMENT);
    engine.payments().open(withOpenPayment, "open").orElseThrow();
    engine.orders().pay(withOpenPayment).orElseThrow();
    OrderId paid = topUp(OrderState.TOPPED_UP);
    engine.payments().record(paid, PaymentEvent.received("top-up", Money.of(900))).orElseThrow();
    engine.orders().cancel(topUp(OrderState.CANCELLED)).orElseThrow();
  }

  private OrderId topUp(OrderState finalState) {
    OrderId id =
        engine
            .balances()
            .placeTopUp(users.get(0), Money.of(900), finalState.name())
            .orElseThrow()
            .id();
    states.put(id, finalState);
    return id;
  }

  @Test
  void batchReadsReturnSameResultsAsSingleReads() {
    OrderId paidTwice = paid(OrderState.AWAITING_SHIPMENT);
    engine.payments().record(paidTwice, PaymentEvent.received("again", Money.of(1))).orElseThrow();
    Checkout twoItems = cart(user(100_000), options.get(1), 1).item(options.get(0), 1);
    List<OrderId> wanted =
        List.of(
            paidTwice,
            place(OrderState.AWAITING_PAYMENT),
            engine.orders().checkout(twoItems).orElseThrow().id());
    paid(OrderState.AWAITING_SHIPMENT);
    RowIds ids =
        RowIds.of(
            Stream.concat(wanted.stream(), Stream.of(OrderId.of(987_654_321))).toList(),
            OrderId::value);
    StoreQueries queries = store.queries();

    assertThat(queries.orders(ids))
        .containsExactlyInAnyOrderElementsOf(
            wanted.stream().map(id -> queries.order(id.value())).toList());
  }

  @Test
  @Tag("everything")
  void queriesFindExactlyTheOrdersThatMeetAllConditions() {
    placeOrdersInAllStates();
    reopen();
    List<Order> all =
        states.keySet().stream()
            .map(this::find)
            .sorted(Comparator.comparing(Order::createdAt).thenComparing(o -> o.id().value()))
            .toList();
    assertThat(all).allSatisfy(o -> assertThat(o.state()).isEqualTo(states.get(o.id())));
    assertThat(states.values()).contains(OrderState.values());
    assertQueries(engine.orders(), all);
    assertQueries(engine(new DefaultQueriesStore(store), clock).orders(), all);
    assertThat(engine.orders().count(OrderQuery.all(), 7)).isEqualTo(7);
    assertThat(engine.orders().count(OrderQuery.all(), 100_000)).isEqualTo(all.size());
  }

  private void assertQueries(Orders orders, List<Order> all) {
    for (OrderState state : OrderState.values()) {
      assertFinds(orders, OrderQuery.all().inState(state), all);
    }
    assertFinds(orders, OrderQuery.all(), all);
    assertFinds(orders, OrderQuery.all().placedBefore(all.get(all.size() - 1).createdAt()), all);
    for (int i = 0; i < 24; i++) {
      assertFinds(orders, queryLike(all.get(random.nextInt(all.size()))), all);
    }
  }

  /** Returns a random query that matches the order. */
  private OrderQuery queryLike(Order order) {
    OrderQuery query = OrderQuery.all();
    List<OrderState> every = List.of(OrderState.values());
    OrderState other = every.get(random.nextInt(every.size()));
    query = random.nextBoolean() ? query.inState(order.state(), other) : query;
    query = random.nextInt(4) == 0 ? query.ofUser(order.userId()) : query;
    query = random.nextInt(3) == 0 ? query.withOption(order.items().get(0).optionId()) : query;
    query = random.nextInt(3) == 0 ? query.placedSince(order.createdAt().minusNanos(1)) : query;
    query = random.nextInt(3) == 0 ? query.placedBefore(order.createdAt().plusNanos(1)) : query;
    CouponId coupon = coupons.get(order.id());
    return coupon != null && random.nextBoolean() ? query.withCoupon(coupon) : query;
  }

  private void assertFinds(Orders orders, OrderQuery query, List<Order> all) {
    List<Order> expected = new ArrayList<>(all.stream().filter(o -> matches(query, o)).toList());
    var request = new PageRequest(1 + random.nextInt(3), random.nextBoolean(), null);
    if (request.newestFirst()) {
      Collections.reverse(expected);
    }
    assertThat(Page.stream(request, page -> orders.page(query, page)))
        .as("%s, %s", query, request)
        .isNotEmpty()
        .containsExactlyElementsOf(expected);
  }

  private boolean matches(OrderQuery query, Order order) {
    return query.states().contains(states.get(order.id()))
        && (query.userId() == null || query.userId().equals(order.userId()))
        && (query.optionId() == null || query.optionId().equals(order.items().get(0).optionId()))
        && (query.couponId() == null || query.couponId().equals(coupons.get(order.id())))
        && (query.since() == null || !order.createdAt().isBefore(query.since()))
        && (query.before() == null || order.createdAt().isBefore(query.before()));
  }

  @Test
  void couponFilterIncludesOrdersWithoutCouponIdAndExcludesReturnedCoupons() {
    List<OrderId> ids = new ArrayList<>();
    OrderingEngine withoutId = engine(new NoCouponIdStore(store), clock);
    for (OrderingEngine placing : List.of(withoutId, engine, withoutId, engine, engine)) {
      UserId user = user(5_000);
      IssuedCouponId mine = engine.coupons().issue(campaigns.get(0), user).orElseThrow().id();
      clock.advance(Duration.ofSeconds(1));
      ids.add(
          placing.orders().checkout(cart(user, options.get(0), 2).coupon(mine)).orElseThrow().id());
      IssuedCouponId other = engine.coupons().issue(campaigns.get(1), user).orElseThrow().id();
      placing.orders().checkout(cart(user, options.get(0), 1).coupon(other)).orElseThrow();
    }
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDERS))
        .filteredOn(row -> row.couponId() == null)
        .hasSize(4);
    OrderId returned = ship(ids.remove(4));
    takeBack(returned, 2);
    engine.orders().returnCoupon(returned).orElseThrow();
    OrderQuery query = OrderQuery.all().withCoupon(campaigns.get(0));
    assertThat(Page.stream(PageRequest.oldestFirst(1), page -> engine.orders().page(query, page)))
        .extracting(Order::id)
        .containsExactlyElementsOf(ids);
  }

  @Test
  void couponHoldersArePaginatedByIssueTime() {
    List<UserId> holders = new ArrayList<>(List.of(user(0), user(0), user(0)));
    Collections.reverse(holders);
    for (UserId user : holders) {
      clock.advance(Duration.ofSeconds(1));
      campaigns.forEach(coupon -> engine.coupons().issue(coupon, user).orElseThrow());
    }
    CouponId first = campaigns.get(0);
    assertThat(
            Page.stream(PageRequest.oldestFirst(2), page -> engine.coupons().holders(first, page)))
        .allMatch(issued -> issued.couponId().equals(first))
        .extracting(IssuedCoupon::userId)
        .containsExactlyElementsOf(holders);
  }

  @Test
  void optionsAreReturnedInRequestedOrderWithoutUnknownIds() {
    var ids = List.of(options.get(1), ProductOptionId.of(999_999), options.get(0), options.get(1));
    assertThat(engine.catalog().findOptions(ids).values())
        .containsExactly(
            engine.catalog().findOption(options.get(1)).orElseThrow(),
            engine.catalog().findOption(options.get(0)).orElseThrow());
    assertThat(engine.catalog().findOptions(List.of())).isEmpty();
    assertBadArgument(
        () -> engine.catalog().findOptions(Collections.nCopies(1_001, options.get(0))),
        "ids",
        "1001");
    assertBadArgument(() -> engine.orders().count(OrderQuery.all(), 0), "max", "0");
    assertBadArgument(
        () -> OrderQuery.all().placedSince(START).placedBefore(Instant.EPOCH), "before", "1970");
  }

  /**
   * A store that uses the default implementation of every {@link StoreQueries} method that has one.
   */
  private static final class DefaultQueriesStore extends SeededBugStore {
    DefaultQueriesStore(OrderingStore store) {
      super(store);
    }

    @Override
    public StoreQueries queries() {
      InvocationHandler handler =
          (proxy, method, arguments) ->
              method.isDefault()
                  ? InvocationHandler.invokeDefault(proxy, method, arguments)
                  : method.invoke(store().queries(), arguments);
      Class<?>[] types = {StoreQueries.class};
      return (StoreQueries) Proxy.newProxyInstance(getClass().getClassLoader(), types, handler);
    }
  }

  /**
   * A store that inserts orders without {@code coupon_id}, as they were stored in schema version 5.
   */
  private static final class NoCouponIdStore extends SeededBugStore {
    NoCouponIdStore(OrderingStore store) {
      super(store);
    }

    @Override
    public void commit(Changes changes) {
      Changes withoutId = changes.withoutInserts(Table.ORDERS);
      for (OrderRow row : changes.inserts(Table.ORDERS)) {
        Object[] values =
            Table.ORDERS.columns().stream()
                .map(column -> column.name().equals("coupon_id") ? null : column.get(row))
                .toArray();
        withoutId = withoutId.with(Table.ORDERS, Table.ORDERS.row(values));
      }
      store().commit(withoutId);
    }
  }
}
