package io.orderingengine.contract.balances;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests top-ups, withdrawals and the balance history. */
abstract class BalancesContract extends StoreContract {

  @Test
  void topUpIncreasesBalanceAndAddsHistoryEntry() {
    UserId user = user(100);
    clock.advance(Duration.ofSeconds(1));
    Balance after = engine.balances().topUp(user, Money.of(50)).orElseThrow();
    assertThat(after).isEqualTo(new Balance(user, Money.of(150), START, START.plusSeconds(1)));
    reopen();
    assertThat(engine.balances().find(user)).contains(after);
    BalanceEntry last = engine.balances().history(user, PageRequest.newestFirst(1)).items().get(0);
    assertThat(last.amount()).isEqualTo(Money.of(50));
    assertThat(last.type()).isEqualTo(BalanceEntryType.TOP_UP);
    assertThat(last.issuedCouponId()).isNull();
    assertThat(last.createdAt()).isEqualTo(START.plusSeconds(1));
  }

  @Test
  void historyEntriesContainTheOrderId() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 9);
    OrderId checkout = engine.orders().checkout(cart(ada, red, 2)).orElseThrow().id();
    engine
        .orders()
        .grantRefund(checkout, NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
        .orElseThrow();
    OrderId later = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    engine.orders().pay(later).orElseThrow();
    engine.orders().cancel(later).orElseThrow();
    assertThat(engine.balances().history(ada, PageRequest.oldestFirst(9)).items())
        .extracting(BalanceEntry::orderId)
        .containsExactly(null, checkout, checkout, later, later);
  }

  @Test
  void topUpIsRejectedForUnknownUserOrOverflow() {
    UserId unknownUser = UserId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.balances().topUp(unknownUser, Money.of(1)), new UserNotFound(unknownUser));
    UserId full = user(Long.MAX_VALUE);
    assertRejected(
        () -> engine.balances().topUp(full, Money.of(1)),
        new AmountOutOfRange("balance", Money.of(1)));
  }

  @Test
  void withdrawalReducesBalanceAndCannotOverdraw() {
    UserId user = user(100);
    Balance after = engine.balances().withdraw(user, Money.of(60), "payout-1").orElseThrow();
    assertThat(after.amount()).isEqualTo(Money.of(40));
    reopen();
    assertThat(engine.balances().withdraw(user, Money.of(60), "payout-1").orElseThrow())
        .isEqualTo(after);
    BalanceEntry last = engine.balances().history(user, PageRequest.newestFirst(1)).items().get(0);
    assertThat(last.type()).isEqualTo(BalanceEntryType.WITHDRAWAL);
    assertThat(last.amount()).isEqualTo(Money.of(-60));
    assertRejected(
        () -> engine.balances().withdraw(user, Money.of(41)),
        new InsufficientBalance(user, Money.of(41), Money.of(40)));
    assertThat(engine.balances().withdraw(user, Money.of(41)).rejection().orElseThrow().message())
        .endsWith("has 40 available, but 41 is needed.");
    UserId unknownUser = UserId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.balances().withdraw(unknownUser, Money.of(1)), new UserNotFound(unknownUser));
  }

  @Test
  void topUpIsAppliedOnceWhenRetriedWithSameKey() {
    UserId user = user(0);
    String key = "topup-1";
    engine.balances().topUp(user, Money.of(10), key).orElseThrow();
    engine.balances().topUp(user, Money.of(5)).orElseThrow();
    reopen();
    Balance again = engine.balances().topUp(user, Money.of(10), key).orElseThrow();
    assertThat(again.amount()).isEqualTo(Money.of(15));
    assertRejected(() -> engine.balances().topUp(user, Money.of(11), key), new KeyReused(key));
    UserId other = user(0);
    assertThat(engine.balances().topUp(other, Money.of(11), key).isAccepted()).isTrue();
  }

  @Test
  @Tag("storage")
  void idempotencyKeysAreSensitiveToCaseAndTrailingSpaces() {
    UserId user = user(0);
    for (String key : List.of("k", "K", "k ", "ｋ")) {
      engine.balances().topUp(user, Money.of(1), key).orElseThrow();
    }
    assertThat(balance(user)).isEqualTo(4);
  }

  @Test
  void idempotencyKeyOfRejectedTopUpCanBeReused() {
    UserId user = user(Long.MAX_VALUE);
    String key = "k";
    assertThat(engine.balances().topUp(user, Money.of(1), key).isAccepted()).isFalse();
    engine.orders().checkout(cart(user, option(7, 1), 1)).orElseThrow();
    assertThat(engine.balances().topUp(user, Money.of(1), key).isAccepted()).isTrue();
  }

  @Test
  @Tag("storage")
  void historyPagesHaveNoGapsOrDuplicates() {
    UserId user = user(1);
    for (int amount = 2; amount <= 25; amount++) {
      clock.advance(Duration.ofNanos(amount % 3 * 1_000L));
      engine.balances().topUp(user, Money.of(amount)).orElseThrow();
    }
    List<Long> oldestFirst = new ArrayList<>();
    for (long amount = 1; amount <= 25; amount++) {
      oldestFirst.add(amount);
    }
    assertThat(amounts(user, PageRequest.oldestFirst(7))).isEqualTo(oldestFirst);
    List<Long> newestFirst = new ArrayList<>(oldestFirst);
    Collections.reverse(newestFirst);
    assertThat(amounts(user, PageRequest.newestFirst(5))).isEqualTo(newestFirst);
    assertThat(engine.balances().history(user, PageRequest.oldestFirst(25)).next()).isEmpty();
    assertThat(engine.balances().history(user, PageRequest.oldestFirst(24)).next()).isPresent();
  }

  private List<Long> amounts(UserId user, PageRequest begin) {
    List<Long> amounts = new ArrayList<>();
    Optional<PageRequest> next = Optional.of(begin);
    while (next.isPresent()) {
      PageRequest carried = PageRequest.of(next.get().token());
      Page<BalanceEntry> page = engine.balances().history(user, carried);
      assertThat(page.items()).isNotEmpty().hasSizeLessThanOrEqualTo(begin.size());
      page.items().forEach(entry -> amounts.add(entry.amount().amount()));
      assertThat(amounts).as("entries until the last page").hasSizeLessThanOrEqualTo(25);
      next = page.next();
    }
    return amounts;
  }

  /**
   * New rows get the clock's current time even after the clock is set back. Only a row's
   * modification time never decreases.
   */
  @Test
  void historyEntryUsesCurrentTimeAfterClockIsSetBack() {
    UserId user = user(0);
    clock.advance(Duration.ofHours(-2));
    Balance after = engine.balances().topUp(user, Money.of(1)).orElseThrow();
    assertThat(after.modifiedAt()).isEqualTo(START);
    assertThat(engine.balances().history(user, PageRequest.oldestFirst(9)).items())
        .extracting(BalanceEntry::createdAt)
        .containsExactly(clock.instant(), START);
  }
}
