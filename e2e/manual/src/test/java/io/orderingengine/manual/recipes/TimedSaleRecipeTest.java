package io.orderingengine.manual.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows the recipe for a sale that opens at a time, with two processes whose clocks differ. */
final class TimedSaleRecipeTest {
  private static final Duration SKEW = Duration.ofSeconds(5);

  private final Instant opens = Instant.parse("2026-03-01T10:00:00Z");
  private final Instant closes = opens.plus(Duration.ofHours(1));
  private volatile Instant time = opens.minusSeconds(60);
  private final InMemoryStore store = InMemoryStore.create();
  private final Server fast = new Server(Duration.ZERO);
  private final Server slow = new Server(SKEW);
  private final ProductOptionId option = add(fast.engine.catalog());
  private final Checkout cart =
      Checkout.by(ShopFixtures.over(fast.engine).user("Ada", 1_000_000).id()).item(option, 1);

  private final class Server {
    private final Duration lag;
    private final OrderingEngine engine;

    Server(Duration lag) {
      this.lag = lag;
      engine =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(store)
              .clock(((InstantSource) this::now).withZone(ZoneOffset.UTC))
              .build();
    }

    private Instant now() {
      return time.minus(lag);
    }

    void tick() {
      update(engine, option, now());
    }

    Outcome<Order> buy(String key) {
      return engine.orders().checkout(cart, key);
    }
  }

  @AfterEach
  void stop() {
    fast.engine.close();
    slow.engine.close();
  }

  private static ProductOptionId add(Catalog catalog) {
    // tag::offSale[]
    NewProductOption later = NewProductOption.only(Money.of(49_900), 500).forSale(false);
    Product console = catalog.add(NewProduct.named("Console").option(later)).orElseThrow();
    // end::offSale[]
    return console.onlyOption().id();
  }

  // tag::timedSale[]
  /** Opens or closes the sale if that is due. Call it every second, in every process. */
  void update(OrderingEngine engine, ProductOptionId id, Instant now) {
    if (!now.isBefore(closes)) {
      if (engine.catalog().findOption(id).orElseThrow().forSale()) {
        engine.catalog().setForSale(id, false).orElseThrow();
      }
    } else if (!now.isBefore(opens)) {
      engine.catalog().setForSale(id, true, id + "/opens/" + opens).orElseThrow();
    }
  }

  // end::timedSale[]

  private void tickAt(Instant now) {
    time = now;
    fast.tick();
    slow.tick();
  }

  private void assertClosed() {
    assertThat(slow.buy(UUID.randomUUID().toString()).rejection()).contains(new NotForSale(option));
  }

  @Test
  void saleOpensAndClosesOnceAndARetryStillGetsItsOrder() {
    tickAt(opens.minusSeconds(1));
    assertThat(fast.buy("early").rejection()).contains(new NotForSale(option));

    tickAt(opens);
    assertThat(slow.buy("early").isAccepted()).isTrue();
    tickAt(closes.minusSeconds(2));
    Order last = fast.buy("last").orElseThrow();

    tickAt(closes);
    assertClosed();
    assertThat(slow.buy("last").orElseThrow().id()).isEqualTo(last.id());
  }

  @Test
  void restartedProcessCatchesUp() {
    time = opens.plusSeconds(600);
    fast.tick();
    assertThat(fast.buy("late").isAccepted()).isTrue();

    time = closes.plusSeconds(600);
    var restarted = new Server(Duration.ZERO);
    restarted.tick();
    restarted.engine.close();
    assertClosed();
  }

  @Test
  void saleThatEveryProcessHasMissedNeverOpens() {
    tickAt(closes.plus(SKEW));
    assertClosed();
  }

  @Test
  void saleThatStaffHaveStoppedStaysClosed() {
    tickAt(opens);
    slow.engine.catalog().setForSale(option, false).orElseThrow();

    tickAt(opens.plusSeconds(60));

    assertClosed();
  }

  @Test
  void saleOpensAlthoughAnotherJobHasJustChangedTheOption() {
    time = opens.plusMillis(100);
    fast.engine.catalog().changePrice(option, Money.of(39_900)).orElseThrow();

    tickAt(opens.plusMillis(500));

    assertThat(fast.buy("first").isAccepted()).isTrue();
  }
}
