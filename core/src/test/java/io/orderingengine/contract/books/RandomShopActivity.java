package io.orderingengine.contract.books;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.books.ShopFacade.Call;
import io.orderingengine.contract.books.ShopFacade.Cart;
import io.orderingengine.contract.books.ShopFacade.Line;
import io.orderingengine.contract.books.ShopFacade.Operation;
import io.orderingengine.contract.books.ShopFacade.OwedRefund;
import io.orderingengine.contract.books.ShopFacade.Voucher;
import io.orderingengine.contract.support.ContractClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Generates a few days of random shop activity around a daylight saving transition, and keeps the
 * expected books for that activity.
 */
public final class RandomShopActivity {
  /** How far the second engine's clock lags behind the first engine's clock. */
  static final Duration SKEW = Duration.ofSeconds(20);

  private static final int ACTIVE_ORDERS = 3;

  /**
   * The start dates. Each is shortly before an unusual day: one that lasts 23, 25 or 24.5 hours, or
   * one that has no midnight.
   */
  private static final List<Start> STARTS =
      List.of(
          new Start("America/New_York", "2026-03-06"),
          new Start("Europe/Berlin", "2026-10-23"),
          new Start("Australia/Lord_Howe", "2026-04-03"),
          new Start("America/Havana", "2026-03-06"));

  private record Start(String zone, String day) {}

  final ExpectedBooks books = new ExpectedBooks();
  final ClockMode timing;
  final ZoneId zone;
  final LocalDate firstDay;
  boolean isUpgraded;
  private final ContractClock clock;
  private final boolean sharesRefunds;
  private final OrderCallGenerator random;
  private final List<String> log = new ArrayList<>();
  private final Map<Long, Long> prices = new LinkedHashMap<>();
  private ShopFacade shop;
  private ApiVersion api;
  private Duration lag = Duration.ZERO;

  public RandomShopActivity(long seed, ClockMode timing) {
    this.timing = timing;
    random = new OrderCallGenerator(new Random(new SplittableRandom(seed).nextLong()));
    Start start = random.oneOf(STARTS);
    zone = ZoneId.of(start.zone());
    firstDay = LocalDate.parse(start.day());
    clock = new ContractClock(firstDay.atTime(9, 0).atZone(zone).toInstant());
    sharesRefunds = random.oneIn(2);
    log.add("%s, sharedRefunds(%s)".formatted(zone, sharesRefunds));
  }

  /** Returns the clock that the engine must use. */
  public Clock clock() {
    return clock;
  }

  /** Returns the {@code sharedRefunds} setting that the engine must use. */
  public boolean sharesRefunds() {
    return sharesRefunds;
  }

  /** Returns a log of the calls so far, one per line. */
  public String calls() {
    return String.join("\n", log).replaceAll(", \\w+=(null|0)\\b", "");
  }

  /**
   * Makes one random call on one of the shops. The second shop's clock, if any, lags by {@link
   * #SKEW}.
   */
  public void step(List<ShopFacade> shops, ApiVersion shopsApi) {
    api = shopsApi;
    tick();
    shop = random.oneOf(shops);
    lag = SKEW.multipliedBy(shops.indexOf(shop));
    long choice = random.upTo(100);
    if (prices.isEmpty()) {
      open();
    } else if (books.orders.isEmpty() || choice <= 7) {
      order();
    } else if (choice <= 10) {
      changeBalance();
    } else if (choice <= 13) {
      expire();
    } else if (choice <= 20) {
      log("send refunds");
      shop.sendRefunds(this::refund);
    } else {
      change();
    }
    if (api == ApiVersion.UNTRACKED) {
      books.orders.forEach(order -> order.money.assumeRefundsSent());
    }
  }

  /**
   * Simulates an upgrade from schema version 6. Removes from the expected results any details that
   * version 6 did not store.
   */
  public void upgrade() {
    log("upgrade");
    isUpgraded = true;
    for (ExpectedOrder order : books.orders) {
      order.money.api = ApiVersion.CURRENT;
      order.journal.dropDetailsMissingInVersion6();
    }
  }

  private Instant now() {
    return clock.instant().minus(lag);
  }

  private void log(Object call) {
    log.add(now() + " " + call);
  }

  private void tick() {
    if (random.oneIn(40)) {
      LocalDate tomorrow = LocalDate.ofInstant(clock.instant().plusSeconds(1), zone).plusDays(1);
      // While the clock stands, each change of an order takes a microsecond.
      long early = timing == ClockMode.FROZEN ? 1_000_000 : 1_000;
      clock.set(tomorrow.atStartOfDay(zone).toInstant().minusNanos(random.oneIn(2) ? 0 : early));
    } else if (random.oneIn(timing == ClockMode.TICKING ? 4 : 15)) {
      clock.advance(Duration.ofSeconds(random.upTo(20_000)));
    } else if (timing != ClockMode.FROZEN) {
      clock.advance(Duration.of(random.upTo(random.oneIn(5) ? 1 : 9_000_000), ChronoUnit.MICROS));
    }
  }

  private void open() {
    for (long balance : List.of(random.sometimes(9_000), 200_000L)) {
      books.changeBalance(shop.register(balance), balance, now());
    }
    for (long price : List.of(1_000L, random.upTo(3_000), random.upTo(300))) {
      prices.put(shop.addOption(price), price);
    }
  }

  private void changeBalance() {
    long user = random.oneOf(books.users());
    long change = random.oneIn(3) ? -random.upTo(2_000) : random.upTo(20_000);
    if (shop.changeBalance(user, change)) {
      log("balance of %s changes by %s".formatted(user, change));
      books.changeBalance(user, change, now());
    }
  }

  private void expire() {
    log("expire");
    shop.expire();
    books.orders.forEach(order -> order.expireIfOverdue(now()));
  }

  private void order() {
    long user = random.oneOf(books.users());
    List<Line> lines = new ArrayList<>();
    prices.forEach(
        (option, price) -> {
          if (lines.isEmpty() || random.oneIn(3)) {
            lines.add(
                new Line(
                    option, price, random.upTo(3), random.sometimes(400), random.sometimes(200)));
          }
        });
    Voucher coupon = random.oneIn(2) ? coupon(user) : null;
    Duration payWithin = random.oneIn(5) ? null : Duration.ofSeconds(random.upTo(100_000));
    var cart =
        new Cart(
            user,
            lines,
            random.sometimes(500),
            random.sometimes(500),
            coupon,
            random.sometimes(2_000),
            payWithin,
            random.reason());
    long id = shop.order(cart);
    if (id != 0) {
      log("order=" + id + ", " + cart);
      books.orders.add(new ExpectedOrder(id, cart, sharesRefunds, api, now()));
    }
  }

  private Voucher coupon(long user) {
    return random.oneIn(2)
        ? shop.issue(user, 0, (int) random.upTo(60))
        : shop.issue(user, random.oneOf(List.of(100L, random.upTo(900), 9_000L)), 0);
  }

  private void change() {
    int count = books.orders.size();
    ExpectedOrder order =
        random.oneOf(
            books.orders.subList(random.oneIn(6) ? 0 : Math.max(0, count - ACTIVE_ORDERS), count));
    Operation verb = random.verb(order);
    if (!api.has(verb)) {
      return;
    }
    switch (verb) {
      case APPLY_COUPON -> {
        Voucher coupon = coupon(order.invoice.cart.user());
        log("order=" + order.id + ", " + coupon);
        run(order, random.call(verb, order, coupon.id(), 0, 0), coupon);
      }
      case REFUND_MANUALLY -> refundManually(order);
      default -> run(order, random.call(verb, order, now()), null);
    }
  }

  private void run(ExpectedOrder order, Call call, Voucher coupon) {
    if (call != null && order.money.canPredict(call) && shop.run(call)) {
      log(call);
      order.book(call, coupon, now());
    }
  }

  /**
   * Checks the total of an order's pending refunds, and records a random refund as paid manually.
   * Only the total is predictable, because the engine chooses each refund's payment and id.
   */
  private void refundManually(ExpectedOrder order) {
    List<OwedRefund> pending = shop.pendingRefunds(order.id);
    assertThat(pending.stream().mapToLong(OwedRefund::amount).sum())
        .as("pending refunds of order=%s,", order.id)
        .isEqualTo(order.money.owed());
    if (!pending.isEmpty()) {
      OwedRefund owed = random.oneOf(pending);
      run(
          order,
          new Call(
              Operation.REFUND_MANUALLY,
              order.id,
              owed.id(),
              0,
              owed.amount(),
              owed.payment(),
              null,
              random.reason()),
          null);
    }
  }

  /** Acts as the provider: returns a new refund id, or sometimes null to refuse the refund. */
  private String refund(OwedRefund request) {
    if (timing != ClockMode.FROZEN) {
      clock.advance(Duration.ofMillis(1));
    }
    if (api != ApiVersion.LEDGER && random.oneIn(6)) {
      log("refused " + request);
      return null;
    }
    ExpectedOrder order = books.order(request.order());
    assertThat(request.amount()).as("%s", request).isLessThanOrEqualTo(order.money.owed());
    var refund =
        new Call(
            Operation.REFUNDED,
            order.id,
            0,
            0,
            request.amount(),
            request.payment(),
            random.name("re_"),
            null);
    log("sent " + refund);
    order.bookSent(refund, now());
    return refund.reference();
  }
}
