package io.orderingengine.contract.groups;

import static io.orderingengine.contract.calls.ExternalIdOwner.OPTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.contract.support.InterceptingRows;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.CouponAlreadyIssued;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that each command in a group sees the changes of the earlier commands, as if they had run
 * one by one, and that a failing command does not affect the others. The base class audits the
 * store after each test.
 */
abstract class GroupDecisionsContract extends AbstractGroupContract {
  private OrderingEngine engine() {
    return harness.engine();
  }

  /** Runs the calls, asserts that they formed a single group, and returns their outcomes. */
  @SafeVarargs
  private List<Outcome<?>> runAsOneGroup(Supplier<Outcome<?>>... calls) {
    List<Outcome<?>> outcomes = outcomes(runAsGroup(calls));
    assertThat(harness.store().observedGroups()).as("groups").hasSize(1);
    return outcomes;
  }

  private static <T> Outcome<T> rejected(Rejection reason) {
    return Outcome.rejected(reason);
  }

  private List<OrderRow> orders() {
    return StoreInvariants.rows(store.queries(), Table.ORDERS);
  }

  @Test
  void groupCannotOversellStock() {
    ProductOptionId red = option(10, 3);
    UserId ada = user(100);
    Supplier<Outcome<?>> buy = checkout(cart(ada, red, 1));
    List<Outcome<?>> outcomes = runAsOneGroup(buy, buy, buy, buy, buy);
    assertThat(outcomes.stream().map(Outcome::isAccepted))
        .containsExactly(true, true, true, false, false);
    assertThat(outcomes.get(3)).isEqualTo(rejected(new OutOfStock(red, 1, 0)));
    assertThat(stock(red)).isZero();
    assertThat(balance(ada)).isEqualTo(70);
  }

  @Test
  void groupCannotOverdrawBalance() {
    UserId ada = user(10);
    Supplier<Outcome<?>> buy = checkout(cart(ada, option(4, 9), 1));
    List<Outcome<?>> outcomes =
        runAsOneGroup(buy, buy, buy, () -> engine().balances().topUp(ada, Money.of(5)), buy);
    assertThat(outcomes.get(2))
        .isEqualTo(rejected(new InsufficientBalance(ada, Money.of(4), Money.of(2))));
    assertThat(outcomes.get(4).isAccepted()).as("after the top-up").isTrue();
    assertThat(balance(ada)).isEqualTo(3);
    assertThat(orders()).hasSize(3);
  }

  @Test
  void groupCannotIssueMoreCouponsThanRemain() {
    CouponId coupon = coupon(1, 2);
    List<UserId> users = users(4);
    List<BackgroundCall<Outcome<?>>> calls =
        runAsGroup(
            users.stream()
                .<Supplier<Outcome<?>>>map(user -> () -> engine().coupons().issue(coupon, user))
                .toList());
    assertThat(harness.store().observedGroups()).as("groups").hasSize(1);
    assertThat(accepted(calls)).containsExactly(true, true, false, false);
    assertThat(outcomes(calls).get(2)).isEqualTo(rejected(new CouponSoldOut(coupon)));
    assertThat(StoreInvariants.rows(store.queries(), Table.ISSUED_COUPONS)).hasSize(2);
  }

  @Test
  void couponIsIssuedOncePerUserWithinGroup() {
    CouponId coupon = coupon(1, 2);
    UserId ada = user(0);
    Supplier<Outcome<?>> ask = () -> engine().coupons().issue(coupon, ada);
    List<Outcome<?>> outcomes = runAsOneGroup(ask, ask);
    var held = (IssuedCoupon) outcomes.get(0).orElseThrow();
    assertThat(outcomes.get(1)).isEqualTo(rejected(new CouponAlreadyIssued(held)));
    assertThat(engine.coupons().find(coupon).orElseThrow().remaining()).isEqualTo(1);
  }

  @Test
  void checkoutsWithSameKeyCreateOneOrder() {
    UserId ada = user(100);
    Supplier<Outcome<?>> buy = checkout(cart(ada, option(10, 5), 1), "k");
    List<Outcome<?>> outcomes = runAsOneGroup(buy, buy, buy);
    assertThat(outcomes).containsOnly(outcomes.get(0)).allMatch(Outcome::isAccepted);
    assertThat(orders()).hasSize(1);
    assertThat(balance(ada)).isEqualTo(90);
  }

  @Test
  void sameKeyWithDifferentArgumentsIsRejected() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            checkout(cart(ada, red, 1), "k"),
            checkout(cart(ada, red, 2), "k"),
            checkout(cart(user(100), red, 2), "k"));
    assertThat(outcomes.get(1)).isEqualTo(rejected(new KeyReused("k")));
    assertThat(outcomes.get(2).isAccepted()).as("another user's key").isTrue();
    assertThat(stock(red)).isEqualTo(2);
  }

  /** A later command in the group can use the idempotency key of a rejected command. */
  @Test
  void idempotencyKeyOfRejectedCommandCanBeReused() {
    UserId ada = user(0);
    ProductOptionId red = option(10, 5);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            checkout(cart(ada, red, 1), "k"),
            () -> engine().balances().topUp(ada, Money.of(10)),
            checkout(cart(ada, red, 1), "k"));
    assertThat(outcomes.stream().map(Outcome::isAccepted)).containsExactly(false, true, true);
  }

  @Test
  void secondOrderWithSameExternalIdIsRejected() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            checkout(cart(ada, red, 1).externalId("x")),
            checkout(cart(ada, red, 2).externalId("x")));
    OrderId first = ((Order) outcomes.get(0).orElseThrow()).id();
    assertThat(outcomes.get(1))
        .isEqualTo(rejected(new ExternalIdTaken("x", "order", first.value())));
  }

  @Test
  void registrationsWithSameExternalIdCreateOneUser() {
    NewUser ada = NewUser.named("Ada").externalId("u-1");
    Supplier<Outcome<?>> register = () -> engine().users().register(ada);
    List<Outcome<?>> outcomes = runAsOneGroup(register, register);
    assertThat(outcomes.get(1)).isEqualTo(outcomes.get(0)).matches(Outcome::isAccepted);
    assertThat(StoreInvariants.rows(store.queries(), Table.USERS)).hasSize(1);
  }

  @Test
  void groupCannotSpendCouponTwice() {
    UserId ada = user(100);
    IssuedCouponId mine = issued(ada, 3);
    ProductOptionId red = option(10, 5);
    Supplier<Outcome<?>> buy = checkout(cart(ada, red, 1).coupon(mine));
    List<Outcome<?>> outcomes = runAsOneGroup(buy, buy);
    assertThat(outcomes.get(1)).isEqualTo(rejected(new CouponAlreadyUsed(mine)));
    assertThat(balance(ada)).isEqualTo(93);
  }

  /**
   * A single commit group cancels an order, uses its coupon for a new order, and tries to issue a
   * second copy of the coupon to the same user.
   */
  @Test
  void couponCanBeReusedInSameGroupAfterCancellation() {
    UserId ada = user(100);
    CouponId coupon = coupon(3, 1);
    IssuedCouponId mine = engine.coupons().issue(coupon, ada).orElseThrow().id();
    ProductOptionId red = option(10, 1);
    OrderId order = engine.orders().checkout(cart(ada, red, 1).coupon(mine)).orElseThrow().id();
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            () -> engine().orders().cancel(order),
            checkout(cart(ada, red, 1).coupon(mine)),
            () -> engine().coupons().issue(coupon, ada));
    assertThat(outcomes.stream().map(Outcome::isAccepted)).containsExactly(true, true, false);
    IssuedCoupon used = engine.coupons().findIssued(mine).orElseThrow();
    assertThat(outcomes.get(2)).isEqualTo(rejected(new CouponAlreadyIssued(used)));
    assertThat(balance(ada)).isEqualTo(93);
    assertThat(stock(red)).isZero();
  }

  @Test
  void priceChangeAppliesToLaterCheckoutsInGroup() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            () -> engine().catalog().changePrice(red, Money.of(7)),
            checkout(cart(ada, red, 1).expectPayment(Money.of(7))),
            () -> engine().catalog().changePrice(red, Money.of(8)),
            checkout(cart(ada, red, 1).expectPayment(Money.of(8))),
            checkout(cart(ada, red, 1).expectPayment(Money.of(10))));
    assertThat(outcomes.stream().map(Outcome::isAccepted))
        .containsExactly(true, true, true, true, false);
    assertThat(balance(ada)).isEqualTo(85);
    assertThat(engine.catalog().findOption(red).orElseThrow().price()).isEqualTo(Money.of(8));
  }

  @Test
  void laterCheckoutsInGroupAreRejectedAfterOptionIsTakenOffSale() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            checkout(cart(ada, red, 1)),
            () -> engine().catalog().setForSale(red, false),
            checkout(cart(ada, red, 1)),
            () -> engine().catalog().setForSale(red, true),
            checkout(cart(ada, red, 1)));
    assertThat(outcomes.get(2)).isEqualTo(rejected(new NotForSale(red)));
    assertThat(outcomes.get(4).isAccepted()).isTrue();
    assertThat(stock(red)).isEqualTo(3);
  }

  @Test
  void addedStockIsAvailableToLaterCheckoutsInGroup() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 0);
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            checkout(cart(ada, red, 1)),
            () -> engine().catalog().adjustStock(red, 5),
            checkout(cart(ada, red, 5)),
            () -> engine().catalog().adjustStock(red, -1));
    assertThat(outcomes.stream().map(Outcome::isAccepted))
        .containsExactly(false, true, true, false);
    assertThat(stock(red)).isZero();
  }

  @Test
  void eventsStayInSequenceWhenOneGroupPaysAndCancelsAnOrder() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().place(cart(ada, red, 2)).orElseThrow().id();
    List<Outcome<?>> outcomes =
        runAsOneGroup(
            () -> engine().orders().pay(order),
            () -> engine().orders().cancel(order),
            () -> engine().orders().pay(order));
    assertThat(((Order) outcomes.get(0).orElseThrow()).status()).isEqualTo(OrderStatus.PAID);
    assertThat(((Order) outcomes.get(1).orElseThrow()).status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(outcomes.get(2)).isEqualTo(rejected(new NotPayable(order, OrderStatus.CANCELLED)));
    assertThat(engine.orders().find(order)).contains((Order) outcomes.get(1).orElseThrow());
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(
            StoreInvariants.rows(store.queries(), Table.EVENTS).stream()
                .filter(event -> event.subjectId() == order.value())
                .map(EventRow::version))
        .as("versions in the order of ids")
        .containsExactly(1L, 2L, 3L);
  }

  /**
   * Returns a row interceptor that throws when the given user's balance is looked up, so that this
   * user's decision fails.
   */
  private static UnaryOperator<Rows> failingFor(
      UserId user, Supplier<? extends Throwable> failure) {
    return rows ->
        new InterceptingRows(rows) {
          @Override
          protected <R> R intercept(Table<R> table, Object key, R row) {
            if (table == Table.BALANCES && key.equals(user.value())) {
              GroupInterceptingStore.throwUnchecked(failure.get());
            }
            return row;
          }
        };
  }

  private void assertFailsAlone(int member, Supplier<? extends Throwable> failure) {
    List<UserId> users = users(4);
    harness.store().interceptRows(failingFor(users.get(member), failure));
    List<BackgroundCall<Outcome<?>>> calls = runAsGroup(users.stream().map(this::topUp).toList());
    assertThat(userIdsByGroup()).as("one group").containsExactly(ids(users));
    for (int i = 0; i < users.size(); i++) {
      if (i == member) {
        assertThat(calls.get(i).failure())
            .isInstanceOf(failure.get().getClass())
            .hasMessage("planted");
        assertThat(balance(users.get(i))).isZero();
      } else {
        assertThat(calls.get(i).result().isAccepted()).as("member %d", i).isTrue();
        assertThat(balance(users.get(i))).isEqualTo(1);
      }
    }
  }

  @Test
  void exceptionInDecisionFailsOnlyThatCommand() {
    assertFailsAlone(1, () -> new IllegalStateException("planted"));
    assertFailsAlone(0, () -> new IllegalStateException("planted"));
    assertFailsAlone(3, () -> new ArithmeticException("planted"));
  }

  @Test
  void errorInDecisionFailsOnlyThatCommand() {
    assertFailsAlone(2, () -> new LinkageError("planted"));
    assertFailsAlone(0, () -> new LinkageError("planted"));
  }

  private Supplier<Outcome<?>> change(long id, String sku) {
    return () -> OPTION.change(harness.engine(), id, sku);
  }

  private Supplier<Outcome<?>> add(String sku) {
    return () -> OPTION.add(harness.engine(), sku);
  }

  @Test
  @Tag("storage")
  void laterCommandsSeeTheNewId() {
    long first = OPTION.add(engine, "a").orElseThrow();
    long second = OPTION.add(engine, "b").orElseThrow();
    assertThat(accepted(runAsGroup(change(first, "c"), change(second, "c"), add("c"))))
        .containsExactly(true, false, false);
    assertThat(harness.groupCount()).isOne();
  }

  @Test
  @Tag("storage")
  void idsCanBeSwappedAndReused() {
    long first = OPTION.add(engine, "a").orElseThrow();
    long second = OPTION.add(engine, "b").orElseThrow();
    assertThat(accepted(runAsGroup(change(first, null), change(second, "a"), change(first, "b"))))
        .containsOnly(true);
    assertThat(OPTION.find(engine, "a")).contains(second);
    assertThat(OPTION.find(engine, "b")).contains(first);

    List<Outcome<?>> reuse = outcomes(runAsGroup(change(first, null), add("b")));
    assertThat(OPTION.find(engine, "b").orElseThrow()).isEqualTo(reuse.get(1).orElseThrow());
  }

  @Test
  @Tag("storage")
  @Tag("everything")
  void manyOptionsAreSoldWhileSomeChangeTheirIds() {
    UserId ada = user(1_000);
    List<ProductOptionId> options = Stream.generate(() -> option(10, 5)).limit(12).toList();
    List<Supplier<Outcome<?>>> calls = new ArrayList<>();
    options.subList(0, 6).forEach(id -> calls.add(change(id.value(), "머그" + id)));
    options.forEach(id -> calls.add(checkout(cart(ada, id, 1))));

    assertThat(accepted(runAsGroup(calls))).containsOnly(true);
    assertThat(harness.groupCount()).isOne();
    assertThat(options).map(this::stock).containsOnly(4L);
    assertThat(options)
        .filteredOn(id -> OPTION.find(engine, "머그" + id).isPresent())
        .isEqualTo(options.subList(0, 6));
  }
}
