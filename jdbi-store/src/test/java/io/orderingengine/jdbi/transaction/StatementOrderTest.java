package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests that the changes of a balance commit in the order in which its statement lists them. */
class StatementOrderTest {
  private static final Money PRICE = Money.of(100);

  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});

  @Test
  void statementInMemoryShowsOnlyBalancesThatExisted() {
    InMemoryStore store = InMemoryStore.create();
    checkStatement(store, store);
  }

  @OnEachDatabase
  void statementShowsOnlyBalancesThatExisted(DatabaseKind kind) {
    try (TestDatabase database = kind.take()) {
      checkStatement(database.open(), database.open());
    }
  }

  private OrderingStore overtaken(OrderingStore store) {
    return new ForwardingStore(store) {
      @Override
      public void commit(Changes changes) {
        beforeCommit.getAndSet(() -> {}).run();
        super.commit(changes);
      }
    };
  }

  private void checkStatement(OrderingStore first, OrderingStore second) {
    Clock late = Clock.offset(clock, Duration.ofSeconds(-2));
    try (var ahead = OrderingEngine.builder().store(first).clock(clock).build();
        var behind = OrderingEngine.builder().store(overtaken(second)).clock(late).build()) {
      UserId ada = ahead.users().register(NewUser.named("Ada")).orElseThrow().id();
      ProductOptionId mug =
          behind.catalog().add(NewProduct.named("Mug", PRICE, 9)).orElseThrow().onlyOption().id();
      ahead.balances().topUp(ada, PRICE).orElseThrow();
      behind.orders().checkout(Checkout.by(ada).item(mug, 1)).orElseThrow(); // on cached rows

      clock.advance(Duration.ofMinutes(1));
      ahead.balances().topUp(ada, PRICE).orElseThrow();
      beforeCommit.set(
          () -> {
            ahead.balances().withdraw(ada, PRICE).orElseThrow();
            clock.advance(Duration.ofSeconds(1));
            ahead.balances().topUp(ada, PRICE).orElseThrow();
          });
      behind.balances().withdraw(ada, PRICE).orElseThrow();

      assertThat(ahead.balances().statement(ada, PageRequest.oldestFirst(9)).items())
          .extracting(StatementLine::balanceAfter)
          .containsExactly(Money.ZERO, PRICE, Money.ZERO, PRICE, Money.ZERO, PRICE, Money.ZERO);
    }
  }
}
