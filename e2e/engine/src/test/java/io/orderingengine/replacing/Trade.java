package io.orderingengine.replacing;

import static io.orderingengine.replacing.Reconciliation.expect;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.order.Order;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A small shop in memory, its books, and the log of one random run. */
final class Trade implements AutoCloseable {
  /** The purchase limit that the first two articles share. */
  static final long LIMIT = 5;

  static final Duration PAY_WITHIN = Duration.ofMinutes(30);

  /** Outlasts the cache of the best sellers, and never meets a deadline exactly. */
  private static final Duration TICK = Duration.ofSeconds(61);

  final Books books = new Books();
  final CardProvider provider = new CardProvider();
  final List<String> log = new ArrayList<>();
  final OrderingEngine engine;
  private final SettableClock clock = SettableClock.at(TestShop.START);
  private final Queue<OrderingEvent> events = new ConcurrentLinkedQueue<>();
  private final Reconciliation reconciliation;
  private SplittableRandom random;

  Trade(OrderingStore store) {
    engine =
        OrderingEngine.builder()
            .store(store)
            .clock(clock)
            .unpaidOrdersExpireAfter(PAY_WITHIN)
            .bestSellers(true)
            .refundHandler(provider)
            .paymentCloser(provider)
            .eventDelivery(Delivery.to(events::add).threads(2))
            .build();
    reconciliation = new Reconciliation(engine, books, provider);
    var fixtures = ShopFixtures.over(engine);
    books.deposits.put(fixtures.user("Ada", 9_000).id(), 9_000L);
    books.deposits.put(fixtures.user("Bob", 2_500).id(), 2_500L);
    List<ProductOptionId> limited =
        List.of(addArticle("Mug", 1_000, 4, true), addArticle("Plate", 333, 8, true));
    engine.catalog().limitPerCustomer(limited, LIMIT).orElseThrow();
    var unused = addArticle("Bowl", 701, 9, false);
    addCampaign(NewCoupon.percent(15, 1));
    addCampaign(NewCoupon.of(Money.of(400), 2).minimumOrder(Money.of(900)));
    addCampaign(NewCoupon.of(Money.of(1_500), 1).issueUntil(now().plus(PAY_WITHIN)));
    addCampaign(NewCoupon.percent(50, 2).usableUntil(now().plus(PAY_WITHIN)));
  }

  private ProductOptionId addArticle(String name, long price, long stock, boolean isLimited) {
    ProductOptionId id = ShopFixtures.over(engine).product(name, price, stock).id();
    var article = new Books.Article(id, name, isLimited);
    article.price = price;
    article.supplied = stock;
    books.articles.add(article);
    return id;
  }

  private void addCampaign(NewCoupon terms) {
    CouponId id = engine.coupons().create(terms).orElseThrow().id();
    books.campaigns.add(new Books.Campaign(id, terms, new HashMap<>(), new HashMap<>()));
  }

  /** Runs one step per seed, so that a failing run can be shortened by removing seeds. */
  void run(List<Long> steps, Set<String> seen) {
    var customers = new Customers(this, seen);
    var staff = new Staff(this);
    for (long step : steps) {
      random = new SplittableRandom(step);
      clock.advance(TICK);
      switch (below(20)) {
        case 0, 1, 2, 3, 4, 5, 6, 7 -> customers.order();
        case 8, 9 -> customers.retry();
        case 10, 11, 12 -> staff.handleCard();
        case 13, 14, 15, 16 -> staff.handleOrder();
        case 17 -> staff.supply();
        case 18 -> maintain();
        default -> pause();
      }
      reconciliation.compareState();
    }
    maintain();
    reconciliation.compareState();
    reconciliation.compareRecords(events);
  }

  private void pause() {
    clock.advance(TICK.multipliedBy(15));
    log.add("15 minutes pass");
  }

  private void maintain() {
    log.add("maintenance");
    // A run sends one refund per order.
    for (int run = 0; run == 0 || (run < 10 && hasPendingRefunds()); run++) {
      var unused = engine.maintenance().runOnce().orElseThrow();
    }
    expect("a pending refund", hasPendingRefunds(), false);
    provider.cards.stream().filter(card -> card.isClosed).forEach(CardProvider.Card::book);
    for (BookedOrder order : books.orders) {
      if (order.isOverdue(now())) {
        order.cancel("ORDER_EXPIRED");
      }
    }
    for (CardProvider.Card card : provider.cards) {
      if (card.order.due() == 0) {
        expect("the closing of " + card.id, card.isClosed || card.amount > 0, true);
        expect("an open payment", engine.payments().openPayments(card.order.id), List.of());
      }
    }
  }

  private boolean hasPendingRefunds() {
    return !engine.payments().pendingRefunds(PageRequest.oldestFirst(1)).items().isEmpty();
  }

  /**
   * Logs a call, compares its rejection code with the books, and returns whether it took effect.
   */
  boolean call(String call, Outcome<?> outcome, String rejection) {
    String code = outcome.rejection().map(Rejection::code).orElse(null);
    Object result = outcome.fold(value -> value instanceof Order order ? order.id() : "ok", r -> r);
    log.add(call + " -> " + result);
    expect("the rejection", code, rejection);
    return code == null;
  }

  Instant now() {
    return clock.instant();
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int times) {
    return below(times) == 0;
  }

  /** Returns a random element, or null if there is none. */
  <T> T any(Collection<T> choices) {
    return choices.isEmpty() ? null : new ArrayList<>(choices).get(below(choices.size()));
  }

  @Override
  public void close() {
    engine.close();
  }
}
