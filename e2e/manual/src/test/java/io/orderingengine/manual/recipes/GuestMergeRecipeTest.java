package io.orderingengine.manual.recipes;

import static java.util.UUID.randomUUID;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.manual.CardBooks;
import io.orderingengine.manual.CommandInterceptor;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the recipe that merges a guest into an account. */
final class GuestMergeRecipeTest {
  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final ShopFixtures shop = application.fixtures;
  private final CardBooks card = new CardBooks(application);
  private OrderingEngine engine = application.engine;
  private final User ada = shop.user("Ada", 10);
  private final User bob = shop.user("Bob", 0);
  private final User visitor = shop.user("Guest", 50);
  private final ProductOption mug = shop.product("Mug", 100, 5);

  @BeforeEach
  void createTable() {
    application.execute("CREATE TABLE guest (id BIGINT PRIMARY KEY, account_id BIGINT NOT NULL)");
  }

  @AfterEach
  void close() {
    try (application) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  // tag::mergeGuest[]
  List<UserId> guestsOf(UserId accountId) {
    String sql = "SELECT id FROM guest WHERE account_id = ?";
    return jdbi.withHandle(
        handle -> handle.select(sql, accountId.value()).mapTo(long.class).map(UserId::of).list());
  }

  List<Order> ordersOf(UserId accountId) {
    var newest = PageRequest.newestFirst(100);
    return Stream.concat(Stream.of(accountId), guestsOf(accountId).stream())
        .map(OrderQuery.all()::ofUser)
        .flatMap(own -> Page.stream(newest, page -> engine.orders().page(own, page)))
        .sorted(Comparator.comparing(Order::createdAt).reversed())
        .toList();
  }

  void collectBalances(UserId accountId) {
    for (UserId guestId : guestsOf(accountId)) {
      Money amount = engine.balances().find(guestId).orElseThrow().amount();
      if (amount.isPositive()) { // after a rejection, the next call collects what is left
        var unused =
            engine.balances().transfer(guestId, accountId, amount, "merge-" + randomUUID());
      }
    }
  }

  // end::mergeGuest[]

  private void link(User account) {
    application.execute("INSERT INTO guest VALUES (%s, %s)".formatted(visitor.id(), account.id()));
  }

  private Checkout cart(User user) {
    return Checkout.by(user.id()).item(mug.id(), 1);
  }

  private Order place(User user, long points) {
    application.clock.advance(Duration.ofSeconds(1));
    return engine.orders().place(cart(user).fromBalance(Money.of(points))).orElseThrow();
  }

  private void collectAndAssertBooks(long balance, long byCard) {
    collectBalances(ada.id());
    assertThat(List.of(ada, visitor, bob)).map(shop::balance).containsExactly(balance, 0L, 0L);
    assertThat(card.settle()).isEqualTo(byCard);
    assertThat(card.reportedToday().revenue().total()).isEqualTo(Money.of(byCard + 60 - balance));
  }

  @Test
  void onlyOneAccountListsTheGuestsOrders() {
    Order first = place(ada, 0);
    Order second = place(visitor, 0);
    Order third = place(ada, 0);
    assertThat(ordersOf(ada.id())).containsExactly(third, first);

    link(ada);
    assertThatThrownBy(() -> link(bob)).hasCauseInstanceOf(SQLException.class);

    assertThat(ordersOf(ada.id())).containsExactly(third, second, first);
    assertThat(ordersOf(bob.id())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void laterRefundReachesTheCardAndTheAccount(boolean isShipped) {
    card.pay(place(visitor, 30));
    link(ada);
    collectAndAssertBooks(30, 70);

    Order order = ordersOf(ada.id()).get(0);
    if (isShipped) {
      engine.orders().ship(order.id()).orElseThrow();
      engine
          .orders()
          .grantRefund(
              order.id(),
              NewRefund.empty().item(ReturnedItem.toStock(mug.id(), 1)),
              UUID.randomUUID().toString())
          .orElseThrow();
    } else {
      engine.orders().forUser(order.userId()).cancel(order.id()).orElseThrow();
    }
    collectAndAssertBooks(60, 0);
  }

  @Test
  void pointsOfAnExpiredOrderReachTheAccount() {
    place(visitor, 30);
    link(ada);
    collectBalances(ada.id());
    application.clock.advance(Duration.ofHours(1));
    engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow();

    collectAndAssertBooks(60, 0);
  }

  @Test
  void chargebackIsPaidAfterATransferToTheGuest() {
    OrderId order = card.pay(place(visitor, 0));
    link(ada);
    Money due = card.chargeBack(order, 40).toPay();
    collectAndAssertBooks(60, 60);
    assertThat(engine.orders().pay(order).isAccepted()).isFalse();

    engine.balances().transfer(ada.id(), visitor.id(), due, "due").orElseThrow();
    engine.orders().pay(order).orElseThrow();
    collectAndAssertBooks(20, 60);
    card.reinstate(order, 40);
    collectAndAssertBooks(60, 100);
  }

  @Test
  void transferForARejectedPaymentReturnsToTheAccount() {
    Order order = place(visitor, 0);
    link(ada);
    collectBalances(ada.id());
    engine.balances().transfer(ada.id(), visitor.id(), Money.of(60), "due").orElseThrow();

    assertThat(engine.orders().pay(order.id()).isAccepted()).isFalse();
    collectAndAssertBooks(60, 0);
  }

  @Test
  void crashAfterTheTransferCanBeRetried() {
    link(ada);
    engine = CommandInterceptor.after(1, engine, CommandInterceptor::crash);

    assertThatThrownBy(() -> collectBalances(ada.id())).hasMessage("crash");
    collectAndAssertBooks(60, 0);
  }

  @Test
  void concurrentAndRepeatedCallsMoveMoneyOnce() {
    link(ada);
    for (int round = 1; round <= 20; round++) {
      engine.balances().topUp(visitor.id(), Money.of(5)).orElseThrow();
      JdbiShop.runConcurrently(() -> collectBalances(ada.id()), () -> collectBalances(ada.id()));
      collectBalances(ada.id());
      assertThat(List.of(ada, visitor)).map(shop::balance).containsExactly(60 + 5L * round, 0L);
    }
  }

  @Test
  void couponsAndPurchaseLimitsStayWithTheGuest() {
    engine.catalog().limitPerCustomer(List.of(mug.id()), 1).orElseThrow();
    IssuedCouponId coupon = shop.coupon(visitor, 20).id();
    place(visitor, 0);
    link(ada);

    assertThat(engine.orders().place(cart(ada).coupon(coupon)).isAccepted()).isFalse();
    assertThat(engine.orders().place(cart(ada)).isAccepted()).isTrue();
  }
}
