package io.orderingengine.simulation;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.simulation.SimulatedPaymentPages.Page;
import io.orderingengine.simulation.SimulatedPaymentPages.State;
import io.orderingengine.simulation.SimulatedStore.SeededBug;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Simulates unpaid orders while several engines run the expiry task. The orders compete for three
 * coupons, change their deadlines and have several open payments. Half of the webhooks never
 * arrive. In half of the runs, maintenance is down for two days, and the provider then limits its
 * rate. The provider always answers within the grace period, so a paid order must never expire; see
 * {@link UnpaidOrdersChecker}.
 */
public final class UnpaidOrdersSimulation implements Function<Map<String, String>, List<String>> {
  static final long POINTS = 20;
  static final long OWN_DISCOUNT = 3;

  private static final long BALANCE = 1_000;
  private static final int ORDERS = 3;
  private static final int COMMANDS_PER_RUN = 50;
  private static final Duration CLOCK_SKEW = Duration.ofMillis(300);

  /**
   * Runs the simulation once.
   *
   * @param settings the "seed", and optionally a {@link SeededBug} as "bug"
   * @return two strings: the violations (empty if there are none) and the log of the run
   */
  @Override
  public List<String> apply(Map<String, String> settings) {
    var run = new Run(settings);
    run.servers.run(run::simulate);
    return List.of(run.servers.violations.toString(), run.servers.history.toString());
  }

  /** The state of one simulation run. */
  private static final class Run {
    private final SimulatedPaymentPages provider = new SimulatedPaymentPages();
    private final Map<IssuedCouponId, Long> discounts = new LinkedHashMap<>();
    private final List<OrderId> orders = new ArrayList<>();
    private final SimulatedCluster servers;
    private final Random random;
    private UserId customer;
    private Checkout cart;
    private int activities;

    Run(Map<String, String> settings) {
      servers =
          new SimulatedCluster(
              Long.parseLong(settings.get("seed")),
              SeededBug.valueOf(settings.getOrDefault("bug", SeededBug.NONE.name())),
              CLOCK_SKEW,
              engine -> engine.paymentCloser(provider));
      random = servers.random;
    }

    private void simulate() {
      servers.callWithRetry("open", this::openShop);
      servers.beginFaults();
      for (int i = 0; i < ORDERS; i++) {
        String key = "c" + i;
        startActivity(() -> buy(key));
      }
      if (random.nextBoolean()) {
        DeterministicScheduler.sleep(Duration.ofDays(2).toNanos());
        provider.requestsLeft = random.nextInt(4);
      }
      startActivity(() -> IntStream.range(0, 5).forEach(i -> maintain()));
      while (activities > 0) {
        maintain();
      }
      end();
    }

    private void openShop(OrderingEngine engine) {
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(BALANCE));
      customer = engine.users().register(ada).orElseThrow().id();
      NewProduct mugs = NewProduct.named("Mug", Money.of(50), 1_000);
      ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().options().get(0).id();
      cart =
          Checkout.by(customer)
              .item(mug, 2)
              .addDiscount(Money.of(OWN_DISCOUNT))
              .fromBalance(Money.of(POINTS));
      for (long discount : List.of(10L, 30L, 90L)) {
        CouponId coupon =
            engine.coupons().create(NewCoupon.of(Money.of(discount), 1)).orElseThrow().id();
        discounts.put(engine.coupons().issue(coupon, customer).orElseThrow().id(), discount);
      }
    }

    private void startActivity(Runnable activity) {
      activities++;
      servers.start(
          () -> {
            activity.run();
            activities--;
          });
    }

    /**
     * Sleeps for a random time. Half of the pauses are very short, so that commands overlap. The
     * other pauses can be as long as the time allowed for payment.
     */
    private void pause() {
      DeterministicScheduler.sleep(
          1
              + random.nextLong(
                  random.nextBoolean() ? 100_000 : SimulatedCluster.UNPAID_FOR.toNanos()));
    }

    private Order callWithRetry(String name, Function<OrderingEngine, Order> call) {
      Order[] result = {null};
      servers.callWithRetry(name, engine -> result[0] = call.apply(engine));
      return result[0];
    }

    private void buy(String key) {
      OrderId order =
          callWithRetry(key, engine -> engine.orders().place(cart, key).orElseThrow()).id();
      orders.add(order);
      for (int i = random.nextInt(3); i > 0; i--) {
        String paymentId = key + "-" + i;
        startActivity(() -> pay(order, paymentId));
      }
      for (int i = random.nextInt(5); i > 0; i--) {
        change(order);
        pause();
      }
    }

    private void change(OrderId order) {
      int kind = random.nextInt(10);
      IssuedCouponId coupon = List.copyOf(discounts.keySet()).get(random.nextInt(5) / 2);
      Instant deadline = servers.clock.instant().plusMillis(random.nextInt(3_000) - 500L);
      servers.callWithRetry(
          "change " + order,
          engine ->
              servers.history.log(
                  switch (kind) {
                    case 0 -> engine.orders().cancel(order);
                    case 1, 2 -> engine.orders().changeDeadline(order, deadline);
                    case 3 -> engine.orders().removeCoupon(order);
                    case 4, 5 -> engine.orders().forUser(customer).applyCoupon(order, coupon);
                    default -> engine.orders().applyCoupon(order, coupon);
                  }));
    }

    /**
     * Starts a provider payment. If the order still awaits payment, the simulated customer usually
     * pays.
     */
    private void pay(OrderId order, String id) {
      pause();
      Money due = callWithRetry(id, engine -> engine.orders().find(order).orElseThrow()).toPay();
      if (!due.isPositive()) {
        return;
      }
      Page page = provider.begin(order, id, due);
      Order opened = callWithRetry(id, engine -> engine.payments().open(order, id).orElseThrow());
      pause();
      if (opened.status() == OrderStatus.PLACED
          && page.state == State.PAYABLE
          && random.nextInt(4) > 0) {
        page.state = State.PROCESSING;
        IntStream.range(0, random.nextInt(3) * 4).forEach(i -> pause());
        page.state = random.nextInt(6) == 0 ? State.CANCELLED : State.PAID;
        servers.history.log("provider: " + id + " " + page.state);
        if (random.nextBoolean()) {
          deliverWebhook(page);
        }
      }
    }

    private void deliverWebhook(Page page) {
      if (page.state == State.PAID) {
        callWithRetry(
            "webhook", engine -> engine.payments().record(page.order, page.receipt).orElseThrow());
      }
    }

    private void maintain() {
      pause();
      servers.callWithRetry(
          "expiry",
          COMMANDS_PER_RUN,
          engine -> {
            engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
            // If the process was killed, runOnce has swallowed the ProcessKilledError. Yielding
            // throws that error again.
            DeterministicScheduler.letOthersRun();
          });
    }

    private void end() {
      OrderingEngine last = servers.endFaults();
      provider.isReliable = true;
      for (int i = 0; i < 3; i++) {
        DeterministicScheduler.sleep(Duration.ofHours(2).toNanos());
        maintain();
      }
      long spent = BALANCE - last.balances().find(customer).orElseThrow().amount().amount();
      new UnpaidOrdersChecker(last, provider, discounts, servers.violations).check(orders, spent);
    }
  }
}
