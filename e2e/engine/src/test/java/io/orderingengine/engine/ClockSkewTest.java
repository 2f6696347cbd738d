package io.orderingengine.engine;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that histories follow the order of the changes if one engine's clock is behind. */
final class ClockSkewTest {
  private static final Money PRICE = Money.of(1_000);

  private final InMemoryStore store = InMemoryStore.create();
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  @AutoClose private final OrderingEngine ahead = engine(clock);

  @AutoClose
  private final OrderingEngine behind = engine(Clock.offset(clock, Duration.ofSeconds(-2)));

  private final UserId ada = ahead.users().register(NewUser.named("Ada")).orElseThrow().id();
  private final ProductOptionId mug =
      ahead.catalog().add(NewProduct.named("Mug", PRICE, 9)).orElseThrow().onlyOption().id();

  private OrderingEngine engine(Clock own) {
    return OrderingEngine.builder().manualMaintenance().store(store).clock(own).build();
  }

  @Test
  void debitFollowsTheCreditThatPaidForIt() {
    Checkout cart = Checkout.by(ada).item(mug, 1);
    ahead.balances().topUp(ada, PRICE).orElseThrow();
    OrderId first = behind.orders().checkout(cart).orElseThrow().id();
    OrderId second = behind.orders().place(cart).orElseThrow().id();
    clock.advance(Duration.ofMinutes(1));
    ahead.orders().cancel(first).orElseThrow();
    behind.orders().pay(second).orElseThrow();
    clock.advance(Duration.ofMinutes(1));
    ahead.balances().topUp(ada, PRICE).orElseThrow();
    behind.balances().withdraw(ada, PRICE).orElseThrow();

    assertThat(ahead.balances().statement(ada, PageRequest.oldestFirst(9)).items())
        .extracting(StatementLine::balanceAfter)
        .containsExactly(Money.ZERO, PRICE, Money.ZERO, PRICE, Money.ZERO, PRICE, Money.ZERO);
  }

  @Test
  void returnFollowsThePaymentThatItRefunds() {
    OrderId invoice = ahead.orders().place(Checkout.by(ada).item(mug, 2)).orElseThrow().id();
    ahead.orders().acceptUnpaid(invoice).orElseThrow();
    ahead.orders().ship(invoice).orElseThrow();
    clock.advance(Duration.ofHours(1));
    ahead.payments().record(invoice, PaymentEvent.received("bank", Money.of(1_500))).orElseThrow();

    List<ReturnedItem> one = List.of(ReturnedItem.toStock(mug, 1));
    behind
        .orders()
        .asStoreCredit()
        .grantRefund(invoice, NewRefund.empty().items(one), newKey())
        .orElseThrow();

    OrderAccount account = ahead.orders().account(invoice).orElseThrow();
    assertThat(account.refunds()).isEqualTo(Money.of(500));
    assertThat(account.recovered()).isEqualTo(Money.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"500, false", "501, true"})
  void pagesListEachEntryOnceEvenIfTooManyAreOutOfOrder(int debits, boolean staysNegative) {
    clock.advance(Duration.ofMinutes(10));
    try (OrderingEngine late = engine(Clock.offset(clock, Duration.ofMinutes(-6)))) {
      for (int i = 0; i < debits; i++) {
        ahead.balances().topUp(ada, PRICE).orElseThrow();
        late.balances().withdraw(ada, PRICE).orElseThrow();
      }
    }

    List<StatementLine> lines =
        Page.stream(PageRequest.newestFirst(70), page -> ahead.balances().statement(ada, page))
            .toList();

    assertThat(lines)
        .map(line -> line.entry().id())
        .hasSize(2 * debits + 1)
        .doesNotHaveDuplicates();
    assertThat(lines.stream().anyMatch(line -> line.balanceAfter().isNegative()))
        .isEqualTo(staysNegative);
  }
}
