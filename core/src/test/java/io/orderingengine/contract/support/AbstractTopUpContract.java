package io.orderingengine.contract.support;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** Base class for tests of top-ups. Ada has no money, and {@code order} is her top-up of 2,000. */
public abstract class AbstractTopUpContract extends AbstractInvoiceContract {
  @BeforeEach
  void placeTopUp() {
    cancel();
    ada = user(0);
    order = topUp(2_000, "first");
  }

  protected final OrderId topUp(long amount, String key) {
    return engine.balances().placeTopUp(ada, Money.of(amount), key).orElseThrow().id();
  }

  protected final Outcome<Balance> payOut(long amount, String key) {
    return engine.balances().payOut(ada, Money.of(amount), key);
  }

  protected final OrderId buy(long price) {
    return engine
        .orders()
        .checkout(Checkout.by(ada).itemAtPrice(mug, 1, Money.of(price)))
        .orElseThrow()
        .id();
  }

  protected final InsufficientBalance onlyAvailable(long wanted, long available) {
    return new InsufficientBalance(ada, Money.of(wanted), Money.of(available));
  }

  /** Returns Ada's statement without its opening line. */
  protected final List<String> statement() {
    return Page.stream(PAGE, page -> engine.balances().statement(ada, page))
        .skip(1)
        .map(
            line -> line.entry().type() + " " + line.entry().amount() + " = " + line.balanceAfter())
        .toList();
  }

  protected final BalanceTotals balances() {
    LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    return engine.reports().balances(today, today, ZoneOffset.UTC).total();
  }
}
