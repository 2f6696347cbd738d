package io.orderingengine.jdbi.joined;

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
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests that the changes of one balance commute, even if the engines' clocks differ. */
class SharedBalanceTest {
  private static final Money PRICE = Money.of(100);

  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final AtomicReference<Runnable> beforeCommit = new AtomicReference<>(() -> {});
  private final AtomicInteger commits = new AtomicInteger();

  @Test
  void overtakenDebitCommitsAtOnceInMemory() {
    InMemoryStore store = InMemoryStore.create();
    checkOvertakenDebits(store, store);
  }

  @OnEachDatabase
  void overtakenDebitCommitsAtOnce(DatabaseKind kind) {
    try (TestDatabase database = kind.take()) {
      checkOvertakenDebits(database.open(), database.open());
      checkOvertakenDebits(database.open(), database.joined().open());
    }
  }

  private OrderingStore overtaken(OrderingStore store) {
    return new ForwardingStore(store) {
      @Override
      public void commit(Changes changes) {
        commits.addAndGet(changes.updates(Table.BALANCES).size());
        beforeCommit.getAndSet(() -> {}).run();
        super.commit(changes);
      }
    };
  }

  private void checkOvertakenDebits(OrderingStore first, OrderingStore second) {
    for (long skewMillis : new long[] {0, 50, 2_000}) {
      Clock late = Clock.offset(clock, Duration.ofMillis(-skewMillis));
      try (var ahead =
              OrderingEngine.builder().manualMaintenance().store(first).clock(clock).build();
          var behind =
              OrderingEngine.builder()
                  .manualMaintenance()
                  .store(overtaken(second))
                  .clock(late)
                  .build()) {
        checkOvertakenDebit(ahead, behind);
      }
    }
  }

  private void checkOvertakenDebit(OrderingEngine ahead, OrderingEngine behind) {
    UserId ada = ahead.users().register(NewUser.named("Ada")).orElseThrow().id();
    ProductOptionId mug =
        ahead.catalog().add(NewProduct.named("Mug", PRICE, 9)).orElseThrow().onlyOption().id();
    Checkout cart = Checkout.by(ada).item(mug, 1);
    ahead.balances().topUp(ada, PRICE).orElseThrow();
    commits.set(0);
    beforeCommit.set(
        () -> {
          clock.advance(Duration.ofSeconds(1));
          ahead.orders().checkout(cart).orElseThrow();
          clock.advance(Duration.ofSeconds(1));
          ahead.balances().topUp(ada, PRICE).orElseThrow();
        });

    behind.orders().checkout(cart).orElseThrow();

    assertThat(commits).hasValue(1);
    assertThat(ahead.balances().statement(ada, PageRequest.oldestFirst(9)).items())
        .extracting(StatementLine::balanceAfter)
        .containsExactly(Money.ZERO, PRICE, Money.ZERO, PRICE, Money.ZERO);
  }
}
