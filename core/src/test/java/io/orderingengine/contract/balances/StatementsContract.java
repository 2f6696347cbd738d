package io.orderingengine.contract.balances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests balance statements, which show the running balance after each history entry. */
@Tag("storage")
abstract class StatementsContract extends StoreContract {
  private UserId ada;

  /** Creates a history whose running balances are 0, 10, 30, 60, 100 and 150. */
  @BeforeEach
  void topUp() {
    ada = user(0);
    for (int i = 1; i <= 5; i++) {
      clock.advance(Duration.ofSeconds(i % 2));
      engine.balances().topUp(ada, Money.of(10L * i)).orElseThrow();
    }
  }

  private static List<Long> balances(OrderingEngine engine, UserId user, PageRequest first) {
    return Page.stream(
            first, next -> engine.balances().statement(user, PageRequest.of(next.token())))
        .map(line -> line.balanceAfter().amount())
        .toList();
  }

  private PageRequest second(PageRequest first) {
    return engine.balances().statement(ada, first).next().orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void everyPageShowsTheRunningBalance(int daysLater) {
    clock.advance(Duration.ofDays(daysLater));
    for (int size : List.of(1, 4, 9)) {
      assertThat(balances(engine, ada, PageRequest.oldestFirst(size)))
          .containsExactly(0L, 10L, 30L, 60L, 100L, 150L);
      assertThat(balances(engine, ada, PageRequest.newestFirst(size)))
          .containsExactly(150L, 100L, 60L, 30L, 10L, 0L);
    }
    assertThat(balances(engine, UserId.of(987_654), PageRequest.newestFirst(1))).isEmpty();
  }

  @Test
  void runningBalanceIsNotRecomputedForLaterPagesOfOldEntries() {
    clock.advance(Duration.ofHours(1));
    PageRequest second = second(PageRequest.newestFirst(2));
    engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    var watched = new InterleavingStore(store);
    watched.beforeNextQuery(
        "statement",
        () -> {
          throw new AssertionError("the store had to sum");
        });
    OrderingEngine other = engine(watched, clock);

    assertThat(balances(other, ada, second)).containsExactly(60L, 30L, 10L, 0L);
    assertThatThrownBy(() -> balances(other, ada, PageRequest.newestFirst(2)))
        .hasRootCauseMessage("the store had to sum");
  }

  @Test
  void freshEntriesAreSummedAgainOnlyAfterTheBalanceHasChanged() {
    PageRequest third =
        engine.balances().statement(ada, second(PageRequest.newestFirst(1))).next().orElseThrow();
    var watched = new InterleavingStore(store);
    watched.beforeNextQuery(
        "statement",
        () -> {
          throw new AssertionError("the store had to sum");
        });

    assertThat(balances(engine(watched, clock), ada, PageRequest.of(third.token())))
        .containsExactly(60L, 30L, 10L, 0L);

    commitEntries(ada, START.plusMillis(1), List.of(1L));
    assertThat(balances(engine, ada, third)).containsExactly(61L, 31L, 11L, 1L, 0L);
  }

  @Test
  void backdatedEntryIsIncludedInLaterPages() {
    PageRequest second = second(PageRequest.newestFirst(2));
    commitEntries(ada, START.plusMillis(1), List.of(1L));

    assertThat(balances(engine, ada, second)).containsExactly(61L, 31L, 11L, 1L, 0L);
  }

  @Test
  void balancesAreCorrectWhenCursorComesFromAnotherListOrUser() {
    UserId bob = user(7);
    clock.advance(Duration.ofHours(1));
    PageRequest ofHistory =
        engine.balances().history(ada, PageRequest.oldestFirst(4)).next().orElseThrow();

    assertThat(balances(engine, ada, ofHistory)).containsExactly(100L, 150L);
    assertThat(balances(engine, bob, second(PageRequest.oldestFirst(4)))).containsExactly(7L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void creditIsListedBeforeTheDebitThatNeededIt(int daysLater) {
    UserId bob = user(10);
    commitEntries(bob, clock.instant().plusSeconds(1), List.of(-7L, -8L, -9L, 6L, 20L, -13L, 1L));
    clock.advance(Duration.ofDays(daysLater));

    for (int size : List.of(1, 2, 3, 9)) {
      assertThat(balances(engine, bob, PageRequest.oldestFirst(size)))
          .containsExactly(10L, 3L, 9L, 1L, 21L, 12L, 13L, 0L);
      assertThat(balances(engine, bob, PageRequest.newestFirst(size)))
          .containsExactly(0L, 13L, 12L, 21L, 1L, 9L, 3L, 10L);
    }
  }

  /** Stores entries with consecutive times, as processes whose clocks differ would. */
  private void commitEntries(UserId user, Instant first, List<Long> amounts) {
    BalanceRow balance = store.queries().find(Table.BALANCES, user.value());
    BalanceRow after = balance;
    Changes.Builder changes = Changes.builder();
    Instant time = first;
    for (long amount : amounts) {
      BalanceEntryType type = amount < 0 ? BalanceEntryType.WITHDRAWAL : BalanceEntryType.TOP_UP;
      changes.insert(
          Table.BALANCE_HISTORIES,
          new BalanceHistoryRow(
              store.reserveIds(1), balance.id(), null, amount, type, time, null, null));
      after = after.plus(amount, time);
      time = time.plusMillis(1);
    }
    store.commit(changes.update(Table.BALANCES, balance, after).build());
  }
}
