package io.orderingengine.contract.users;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.contract.support.AbstractTopUpContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.EventType;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NotErasable;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserErased;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a user can be erased, what is cleared, and what becomes of money that comes later. */
abstract class ErasureContract extends AbstractTopUpContract {
  private Outcome<User> erase() {
    return engine.users().erase(ada);
  }

  private void assertNotErasable(long balance, OrderId... open) {
    assertRejected(this::erase, new NotErasable(ada, List.of(open), Money.of(balance)));
  }

  private Checkout addressed() {
    return cart(ada, mug, 2).metadata("address", "12 Analytical Row");
  }

  private void shipPaidByCard() {
    order = place(0);
    received("c", 1_000);
    engine.orders().ship(order).orElseThrow();
  }

  private List<String> stranded() {
    List<Balance> balances =
        Page.stream(PageRequest.oldestFirst(1), engine.reports()::strandedBalances).toList();
    assertThat(engine.reports().openWork().strandedBalances()).isEqualTo(balances.size());
    return balances.stream().map(each -> each.userId() + " " + each.amount().amount()).toList();
  }

  private long erasureEvents() {
    return StoreInvariants.rows(store.queries(), Table.EVENTS).stream()
        .filter(event -> event.type() == EventType.USER_ERASED)
        .count();
  }

  /** Stores a text in six rows, and leaves nothing open. Each call can be replayed. */
  private void leaveTexts(UserId user, String text) {
    Orders orders = engine.orders().withReason(text);
    engine.balances().withReason(text).topUp(user, Money.of(500), "in").orElseThrow();
    OrderId lost = engine.orders().checkout(cart(user, mug, 1), "lost").orElseThrow().id();
    orders.withoutRestocking().cancel(lost, "cancel " + user).orElseThrow();
    OrderId sent = engine.orders().checkout(cart(user, mug, 1), "sent").orElseThrow().id();
    NewShipment parcel = NewShipment.of(mug, 1).reference(text);
    long wrong = engine.orders().ship(sent, parcel, "wrong " + user).orElseThrow().id();
    engine.orders().voidShipment(sent, wrong).orElseThrow();
    orders.ship(sent, parcel, "right " + user).orElseThrow();
  }

  private long rowsWith(String text) {
    return rows().stream().filter(row -> row.toString().contains(text)).count();
  }

  @Test
  void balanceMustBePaidOutOrWithdrawn() {
    received("c", 2_000);
    engine.balances().topUp(ada, Money.of(5)).orElseThrow();
    assertNotErasable(2_005);
    assertThat(erase().rejection().orElseThrow().message()).contains("payOut", "withdraw");

    payOut(2_000, "out").orElseThrow();
    assertNotErasable(5);
    engine.balances().withdraw(ada, Money.of(5)).orElseThrow();

    assertThat(erase().orElseThrow().name()).isEmpty();
    assertThat(sendRefunds()).isOne();
  }

  @Test
  void transferThatStaffOweHerMustBeMade() {
    cancel();
    order = place(0);
    engine.payments().recordTransfer(order, "SEPA-7", Money.of(1_000)).orElseThrow();
    cancel();
    assertNotErasable(0, order);
    assertThat(erase().rejection().orElseThrow().message()).contains("recordManualRefund");

    engine.payments().recordManualRefund(pending().get(0).id()).orElseThrow();
    erase().orElseThrow();
  }

  @Test
  void refundThatNeedsAnOperatorMustBeSettled() {
    cancel();
    shipPaidByCard();
    refund(300);
    provider.response = FakeProvider.Response.DOES_NOT_KNOW;
    var unused = TestMaintenance.trySendRefunds(engine, provider);
    assertThat(pending().get(0).status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    assertNotErasable(0, order);

    engine.payments().retryRefund(pending().get(0).id()).orElseThrow();
    erase().orElseThrow();
  }

  @Test
  void everyUnitMustBeShippedOrCancelled() {
    OrderId unpaid = engine.orders().place(addressed()).orElseThrow().id();
    order = engine.orders().place(addressed()).orElseThrow().id();
    received("c", 1_000);
    shipOne("first");
    assertNotErasable(0, unpaid, order);

    engine.orders().cancel(unpaid).orElseThrow();
    assertNotErasable(0, order);
    shipOne("second");

    assertThat(erase().orElseThrow().name()).isEmpty();
  }

  @Test
  void debtMustBePaidOrWrittenOff() {
    shipPaidByCard();
    OrderId disputed = reversed("d", 1_000).id();
    accept(addressed());
    engine.orders().ship(order).orElseThrow();
    assertNotErasable(0, disputed, order);

    received("transfer", 1_000);
    assertNotErasable(0, disputed);
    engine.payments().writeOff(disputed).orElseThrow();

    assertThat(erase().orElseThrow().name()).isEmpty();
  }

  @Test
  void openOrderIsFoundBehindManyClosedOnes() {
    for (int i = 0; i < 201; i++) {
      engine.orders().cancel(place(0)).orElseThrow();
    }
    clock.advance(Duration.ofSeconds(1));
    assertNotErasable(0, place(0));
  }

  @Test
  @Tag("storage")
  void orderJustBeforeTheErasuresCommitKeepsItsAddress() {
    ada = engine.users().register(NewUser.named("Ada").externalId("a")).orElseThrow().id();
    leaveTexts(ada, "personal");
    User before = engine.users().find(ada).orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    try (OrderingEngine slow =
        overtakenBy(() -> order = engine.orders().place(addressed()).orElseThrow().id())) {
      assertThat(slow.users().erase(ada).rejection())
          .contains(new NotErasable(ada, List.of(order), Money.ZERO));
    }
    assertThat(engine.users().findByExternalId("a")).contains(before);
    assertThat(engine.orders().metadata(order)).hasSize(1);
    assertThat(rowsWith("personal")).isEqualTo(6);
    assertThat(erasureEvents()).isZero();
  }

  @Test
  @Tag("storage")
  void topUpJustBeforeTheErasuresCommitRejectsIt() {
    User before = engine.users().find(ada).orElseThrow();
    try (OrderingEngine slow = overtakenBy(() -> received("c", 2_000))) {
      assertThat(slow.users().erase(ada).rejection())
          .contains(new NotErasable(ada, List.of(), Money.of(2_000)));
    }
    assertThat(engine.users().find(ada)).contains(before);
  }

  @Test
  @Tag("storage")
  void eitherTheErasureOrConcurrentOrdersSucceed() {
    for (int round = 0; round < 8; round++) {
      ada = user(0);
      List<Outcome<?>> outcomes =
          ConcurrentCallers.run(4, i -> i == 0 ? erase() : engine.orders().place(addressed()));

      List<OrderId> placed = ids(engine.orders().forUser(ada).page(OrderQuery.all(), PAGE));
      assertThat(outcomes.get(0).isAccepted()).isEqualTo(placed.isEmpty());
      assertThat(engine.users().find(ada).orElseThrow().name().isEmpty())
          .isEqualTo(placed.isEmpty());
      assertThat(placed).allMatch(id -> engine.orders().metadata(id).size() == 1);
    }
  }

  @Test
  @Tag("storage")
  void erasureClearsTheUsersReasonsAndTrackingNumbers() {
    leaveTexts(user(0), "personal");
    leaveTexts(ada, "personal");
    leaveTexts(user(0), "personal");
    assertThat(rowsWith("personal")).isEqualTo(18);

    erase().orElseThrow();
    reopen();

    assertThat(rowsWith("personal")).isEqualTo(12);
    assertThat(engine.audit().drifts()).isEmpty();
    List<Row> cleared = rows();
    leaveTexts(ada, "personal");
    erase().orElseThrow();
    assertThat(rows()).as("the rows after replays").isEqualTo(cleared);
  }

  @Test
  @Tag("storage")
  void longBalanceHistoryIsCleared() {
    for (int i = 0; i < 101; i++) {
      engine.balances().withReason("personal").topUp(ada, Money.of(1)).orElseThrow();
      engine.balances().withReason("personal").withdraw(ada, Money.of(1)).orElseThrow();
    }
    erase().orElseThrow();
    assertThat(rowsWith("personal")).isZero();
  }

  @Test
  void userWhomAnEarlierVersionErasedIsClearedDespiteOpenBusiness() {
    leaveTexts(ada, "personal");
    place(0);
    received("c", 2_000);
    UserRow row = store.queries().find(Table.USERS, ada.value());
    store.commit(Changes.builder().update(Table.USERS, row, row.erased(START)).build());

    erase().orElseThrow();

    assertThat(rowsWith("personal")).isZero();
    assertThat(erasureEvents()).isZero();
    assertThat(stranded()).containsExactly(ada + " 2000");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void interruptedErasureCanBeRepeated(int successfulCommits) {
    leaveTexts(ada, "personal");
    var left = new AtomicInteger(successfulCommits);
    var failing =
        new ForwardingStore(fixture.open()) {
          @Override
          public void commit(Changes changes) {
            if (left.getAndDecrement() <= 0) {
              throw new StoreException("the process has died");
            }
            super.commit(changes);
          }
        };
    try (OrderingEngine dying = engine(failing, clock)) {
      assertThat(catchThrowable(() -> dying.users().erase(ada).orElseThrow()))
          .hasMessageContaining("call erase again");
    }

    assertThat(erase().orElseThrow().email()).isNull();
    assertThat(rowsWith("personal")).isZero();
    assertThat(erasureEvents()).isOne();
  }

  @Test
  @Tag("storage")
  void failedPayoutAndLateTopUpAreOpenWork() {
    UserId first = ada;
    received("c", 2_000);
    payOut(2_000, "out").orElseThrow();
    sendRefunds();
    erase().orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    ada = user(0);
    OrderId late = topUp(700, "late");
    erase().orElseThrow();
    assertThat(stranded()).isEmpty();

    record(PaymentEvent.refundFailed("c", provider.refunds(order).get(0).id(), Money.of(2_000)));
    receive(engine, late, "d", 700);
    assertThat(stranded()).containsExactly(first + " 2000", ada + " 700");

    payOut(700, "out").orElseThrow();
    engine.balances().withdraw(first, Money.of(2_000)).orElseThrow();
    assertThat(stranded()).isEmpty();
  }

  @Test
  void refundToTheBalanceIsOpenWork() {
    received("c", 2_000);
    order = buy(2_000);
    engine.orders().ship(order).orElseThrow();
    erase().orElseThrow();

    takeBackOne();
    assertThat(stranded()).containsExactly(ada + " 2000");

    payOut(2_000, "out").orElseThrow();
    assertThat(stranded()).isEmpty();
  }

  @Test
  void erasedUserGetsNoStoreCreditAndNoTransfer() {
    shipPaidByCard();
    UserId bob = user(100);
    erase().orElseThrow();
    var erased = new UserErased(ada);

    assertRejected(() -> engine.balances().transfer(bob, ada, Money.of(100), "gift"), erased);
    assertRejected(
        () -> engine.orders().asStoreCredit().refundGoodwill(order, Money.of(300)), erased);
    refund(300);
    assertRejected(() -> engine.payments().settleAsStoreCredit(pending().get(0).id(), "k"), erased);
    assertThat(sendRefunds()).isOne();
  }

  @Test
  void storeCreditOfAnErasedUserCanGoBackToTheCardInParts() {
    shipPaidByCard();
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(300)).orElseThrow();
    engine.balances().withdraw(ada, Money.of(300)).orElseThrow();
    erase().orElseThrow();
    engine.balances().topUp(ada, Money.of(300)).orElseThrow();

    engine.payments().refundStoreCredit(order, Money.of(100), "part").orElseThrow();

    assertThat(stranded()).containsExactly(ada + " 200");
  }
}
