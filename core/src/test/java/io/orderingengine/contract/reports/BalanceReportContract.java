package io.orderingengine.contract.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the report of balances, from the store's sums and from a scan. Ada starts with 5,000. */
@Tag("storage")
abstract class BalanceReportContract extends AbstractInvoiceContract {
  private static final ZoneId ZONE = ZoneId.of("Asia/Seoul");
  private static final LocalDate FIRST = LocalDate.ofInstant(START, ZONE);
  private static final Duration UNTIL_MIDNIGHT =
      Duration.between(START, FIRST.plusDays(1).atStartOfDay(ZONE).toInstant());

  /** A store that inherits the default of {@code balanceSums}. */
  private static final class WithoutSums extends ForwardingStore {
    WithoutSums(OrderingStore store) {
      super(store);
    }

    @Override
    public StoreQueries queries() {
      return (StoreQueries)
          Proxy.newProxyInstance(
              StoreQueries.class.getClassLoader(),
              new Class<?>[] {StoreQueries.class},
              (proxy, method, arguments) ->
                  method.getName().equals("balanceSums")
                      ? InvocationHandler.invokeDefault(proxy, method, arguments)
                      : method.invoke(super.queries(), arguments));
    }
  }

  private OrderingEngine scanning() {
    return engine(new WithoutSums(fixture.open()), clock);
  }

  private static PeriodBalances report(OrderingEngine engine, int firstDay, int lastDay) {
    return engine.reports().balances(FIRST.plusDays(firstDay), FIRST.plusDays(lastDay), ZONE);
  }

  private static BalanceTotals figures(
      long opening, long topUps, long credit, long refunds, long spent, long withdrawals) {
    return new BalanceTotals(
        Money.of(opening),
        Money.of(topUps),
        Money.of(credit),
        Money.of(refunds),
        Money.of(spent),
        Money.of(withdrawals));
  }

  @Test
  void everyChangeCountsOnItsDayAndClosedDaysStay() {
    received("c", 1_000);
    clock.advance(UNTIL_MIDNIGHT.minusNanos(1_000));
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(400)).orElseThrow();
    OrderId unpaid = place(300);
    PeriodBalances closed = report(engine, 0, 0);
    clock.advance(Duration.ofNanos(1_000));
    engine.orders().cancel(unpaid).orElseThrow();
    engine.payments().refundStoreCredit(order, "k").orElseThrow();
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(150)).orElseThrow();
    engine.balances().withdraw(ada, Money.of(20)).orElseThrow();
    clock.advance(Duration.ofDays(2));
    engine.balances().transfer(ada, user(0), Money.of(60), "gift").orElseThrow();
    UserId bob = user(0);
    engine.users().erase(bob).orElseThrow();
    engine.balances().topUp(bob, Money.of(7)).orElseThrow();

    try (OrderingEngine scanning = scanning()) {
      for (OrderingEngine each : List.of(engine, scanning)) {
        assertThat(report(each, -1, 3).days().values())
            .containsExactly(
                BalanceTotals.ZERO,
                figures(0, 5_000, 400, 0, 300, 0),
                figures(5_100, 0, -250, 300, 0, 20),
                figures(5_130, 0, 0, 0, 0, 0),
                figures(5_130, 67, 0, 0, 0, 60));
        assertThat(report(each, 0, 0)).isEqualTo(closed);
        BalanceTotals year = report(each, 1, PeriodTotals.MAX_DAYS).total();
        assertThat(year).isEqualTo(figures(5_100, 67, -250, 300, 0, 80));
        assertThat(year.closing().amount()).isEqualTo(balance(ada) + 60 + balance(bob));
      }
    }
  }

  @Test
  void transferFromSlowerClockCountsOnOneDay() {
    clock.advance(UNTIL_MIDNIGHT);
    UserId bob = user(7);
    Clock behind = Clock.offset(clock, Duration.ofSeconds(-1));
    try (OrderingEngine late = anotherEngine().clock(behind).build()) {
      late.balances().transfer(ada, bob, Money.of(60), "gift").orElseThrow();
    }

    assertThat(report(engine, 1, 1).total()).isEqualTo(figures(5_000, 67, 0, 0, 0, 60));
  }

  @Test
  void overflowFailsOnlyThePeriodsThatHaveIt() {
    clock.advance(Duration.ofDays(1));
    UserId rich = user(Long.MAX_VALUE);
    clock.advance(Duration.ofDays(1));
    engine.balances().withdraw(rich, Money.of(Long.MAX_VALUE)).orElseThrow();

    try (OrderingEngine scanning = scanning()) {
      for (OrderingEngine each : List.of(engine, scanning)) {
        assertThat(report(each, 0, 0).total().closing()).isEqualTo(Money.of(5_000));
        assertThatThrownBy(() -> report(each, 1, 1)).isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> report(each, 2, 2)).isInstanceOf(ArithmeticException.class);
        assertThat(report(each, 3, 3).total().opening()).isEqualTo(Money.of(5_000));
      }
    }
  }

  @Test
  void figuresComeFromOneMomentWhileSalesGoOn() {
    clock.advance(Duration.ofDays(1));
    ConcurrentCallers.run(
        2,
        caller -> {
          for (int i = 0; i < 20; i++) {
            if (caller == 0) {
              place(1);
            } else {
              BalanceTotals day = report(engine, 1, 1).total();
              assertThat(day).isEqualTo(figures(5_000, 0, 0, 0, day.spent().amount(), 0));
            }
          }
          return caller;
        });
  }
}
