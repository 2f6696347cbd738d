package io.orderingengine.contract.balances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.event.EventType;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests transfers between two balances. */
abstract class BalanceTransfersContract extends StoreContract {
  private UserId ada;
  private UserId bob;

  @BeforeEach
  void registerUsers() {
    ada = user(100);
    bob = user(50);
  }

  @Test
  void transferIsAWithdrawalAndATopUpWithTheReason() {
    clock.advance(Duration.ofSeconds(1));
    assertThat(
            engine
                .balances()
                .withReason("gift")
                .transfer(ada, bob, Money.of(30), "k")
                .orElseThrow())
        .isEqualTo(new Balance(ada, Money.of(70), START, START.plusSeconds(1)));
    reopen();
    assertBalances(70, 80);
    assertThat(List.of(ada, bob))
        .flatMap(user -> engine.balances().history(user, PageRequest.newestFirst(1)).items())
        .extracting(BalanceEntry::type, BalanceEntry::amount, BalanceEntry::reason)
        .containsExactly(
            tuple(BalanceEntryType.WITHDRAWAL, Money.of(-30), "gift"),
            tuple(BalanceEntryType.TOP_UP, Money.of(30), "gift"));
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.createdAt().isAfter(START))
        .extracting(event -> String.valueOf(event.type()), EventRow::subjectId, EventRow::amount)
        .containsExactlyInAnyOrder(
            tuple(EventType.BALANCE_WITHDRAWN.name(), ada.value(), 30L),
            tuple(EventType.BALANCE_TOPPED_UP.name(), bob.value(), 30L));
  }

  @Test
  void retryIsReplayedAndOtherArgumentsAreRejected() {
    UserId eve = user(0);
    Balance emptied = transfer(ada, bob, 100, "k").orElseThrow();
    reopen();
    Outcome<Balance> retry = transfer(ada, bob, 100, "k");
    assertThat(retry.wasReplayed()).isTrue();
    assertThat(retry.orElseThrow()).isEqualTo(emptied);
    assertRejected(() -> transfer(ada, bob, 99, "k"), new KeyReused("k"));
    assertRejected(() -> transfer(ada, eve, 100, "k"), new KeyReused("k"));
    assertBalances(0, 150);
  }

  @Test
  void keyIsScopedToTheSendersTransfers() {
    engine.balances().withdraw(ada, Money.of(10), "k").orElseThrow();
    transfer(ada, bob, 10, "k").orElseThrow();
    transfer(user(10), bob, 10, "k").orElseThrow();
    assertBalances(80, 70);
  }

  @Test
  void rejectedTransferChangesNeitherBalance() {
    UserId unknown = UserId.of(Long.MAX_VALUE);
    UserId full = user(Long.MAX_VALUE - 1);
    assertRejected(() -> transfer(unknown, bob, 1, "k"), new UserNotFound(unknown));
    assertRejected(() -> transfer(ada, unknown, 1, "k"), new UserNotFound(unknown));
    assertRejected(
        () -> transfer(ada, unknown, 101, "k"),
        new InsufficientBalance(ada, Money.of(101), Money.of(100)));
    assertRejected(() -> transfer(ada, full, 2, "k"), new AmountOutOfRange("balance", Money.of(2)));
    transfer(ada, full, 1, "k").orElseThrow();
    assertThat(balance(full)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void transferNeedsTwoUsersAndAPositiveAmount() {
    assertBadArgument(() -> transfer(ada, ada, 1, "k").orElseThrow(), "to", "differ");
    assertBadArgument(() -> transfer(ada, bob, 0, "k").orElseThrow(), "amount", "0");
    assertBadArgument(() -> transfer(ada, bob, -1, "k").orElseThrow(), "amount", "-1");
  }

  @Test
  void oppositeConcurrentTransfersAllSucceed() {
    ConcurrentCallers.run(
        16,
        i ->
            (i % 2 == 0 ? transfer(ada, bob, 5, "k" + i) : transfer(bob, ada, 2, "k" + i))
                .orElseThrow());
    reopen();
    assertBalances(76, 74);
  }

  @Test
  void concurrentTransfersCannotOverdraw() {
    ConcurrentCallers.run(8, i -> transfer(ada, bob, 30, "k" + i));
    reopen();
    assertBalances(10, 140);
  }

  private Outcome<Balance> transfer(UserId from, UserId to, long amount, String key) {
    return engine.balances().transfer(from, to, Money.of(amount), key);
  }

  private void assertBalances(long ofAda, long ofBob) {
    assertThat(List.of(balance(ada), balance(bob))).containsExactly(ofAda, ofBob);
  }
}
