package io.orderingengine.simulation;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.simulation.SimulatedCardProvider.Kind;
import io.orderingengine.simulation.SimulatedStore.SeededBug;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Simulates refunds of card payments. Customers pay on time, too late, in parts, twice or too much.
 * Their orders are refunded and cancelled while several engines with skewed clocks send the
 * refunds. Webhooks arrive late, twice and out of order. Staff refund in the provider's dashboard,
 * refunds fail, and chargebacks are partly reinstated. {@link RefundChecker} checks each refund and
 * the final amounts.
 */
public final class RefundSimulation implements Function<Map<String, String>, List<String>> {
  private static final int CUSTOMERS = 3;
  private static final int SENDERS = 3;
  private static final int INCIDENTS = 8;

  private static final int COMMANDS_PER_CALL = 50;
  private static final int FINAL_ROUNDS = 20;
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);
  private static final Duration MAX_OPERATOR_DELAY = Duration.ofSeconds(20);
  private static final Duration LONGEST_BACKOFF = Duration.ofHours(9);
  private static final List<Duration> PAUSES =
      List.of(
          Duration.ofMillis(5),
          Duration.ofSeconds(1),
          Duration.ofSeconds(30),
          Duration.ofMinutes(3));

  /** The application mistakes that the simulation must detect. */
  enum Mistake {
    NONE,
    /**
     * The handler cannot list the provider's events, and declares too long a lifetime for
     * idempotency keys.
     */
    HIDES_LISTING,
    /** The handler returns an empty list of events for every payment. */
    LISTS_NOTHING,
    /** The handler uses a new idempotency key for each attempt. */
    SENDS_NEW_KEYS,
    /** The operator retries a refund without looking it up at the provider. */
    RETRIES_WITHOUT_LOOKING,
    /** The application does not record failed refunds. */
    IGNORES_FAILED_REFUNDS
  }

  /**
   * Runs the simulation once.
   *
   * @param settings the "seed" and the {@link Kind} of "provider"; optionally a {@link SeededBug}
   *     as "bug" and a {@link Mistake} as "mistake"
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
    private final SimulatedCluster servers;
    private final Random random;
    private final SimulatedCardProvider provider;
    private final Mistake mistake;
    private final List<OrderId> orders = new ArrayList<>();

    /** An engine without injected faults, used only for queries. */
    private OrderingEngine reader;

    private RefundChecker checker;
    private UserId customer;
    private ProductOptionId mug;

    /** The number of running threads that simulate customers, provider incidents or webhooks. */
    private int activities;

    /** The number of running threads that send refunds or simulate operators. */
    private int jobs;

    private boolean isReliable;

    Run(Map<String, String> settings) {
      servers =
          new SimulatedCluster(
              Long.parseLong(settings.get("seed")),
              SeededBug.valueOf(settings.getOrDefault("bug", SeededBug.NONE.name())),
              CLOCK_SKEW,
              UnaryOperator.identity());
      random = servers.random;
      mistake = Mistake.valueOf(settings.getOrDefault("mistake", Mistake.NONE.name()));
      provider =
          new SimulatedCardProvider(Kind.valueOf(settings.get("provider")), random, this::webhook);
    }

    private void simulate() {
      servers.callWithRetry("open", this::open);
      checker = new RefundChecker(provider, reader, servers.violations);
      servers.beginFaults();
      for (int i = 0; i < CUSTOMERS; i++) {
        String key = "c" + i;
        startActivity(() -> buy(key));
      }
      startActivity(this::causeIncidents);
      for (int i = 0; i < SENDERS; i++) {
        startJob(this::sendRefunds);
      }
      startJob(this::operate);
      servers.start(this::end);
    }

    private void open(OrderingEngine engine) {
      reader = engine;
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(1_000));
      customer = engine.users().register(ada).orElseThrow().id();
      NewProduct mugs = NewProduct.named("Mug", Money.of(10), 1_000);
      mug = engine.catalog().add(mugs).orElseThrow().options().get(0).id();
    }

    private void startActivity(Runnable activity) {
      activities++;
      servers.start(
          () -> {
            activity.run();
            activities--;
          });
    }

    private void startJob(Runnable job) {
      jobs++;
      servers.start(
          () -> {
            while (activities > 0) {
              job.run();
              pause();
            }
            jobs--;
          });
    }

    /**
     * Sleeps for a random time, from milliseconds to minutes. The range is wide, so that the thread
     * sometimes wakes during another thread's short call, and sometimes during a long refund lease.
     */
    private void pause() {
      DeterministicScheduler.sleep(
          1 + random.nextLong(PAUSES.get(random.nextInt(PAUSES.size())).toNanos()));
    }

    private void buy(String key) {
      Checkout cart =
          Checkout.by(customer)
              .item(mug, 2 + random.nextInt(3))
              .addFee(Money.of(5L * random.nextInt(2)))
              .fromBalance(Money.of(5L * random.nextInt(3)));
      Order[] placed = {null};
      servers.callWithRetry(
          key, engine -> placed[0] = engine.orders().place(cart, key).orElseThrow());
      Order order = placed[0];
      orders.add(order.id());
      startActivity(() -> pay(order, key + "-a"));
      if (random.nextInt(3) == 0) {
        startActivity(() -> pay(order, key + "-b"));
      }
      int steps = random.nextInt(6);
      for (int i = 0; i < steps; i++) {
        pause();
        pause();
        refundOrCancel(order.id(), key + "-" + i);
      }
    }

    /** Charges the card in one or two parts, and sometimes overcharges it. */
    private void pay(Order order, String paymentId) {
      long amount = order.toPay().amount() + (random.nextInt(6) == 0 ? 5 : 0);
      long first = random.nextInt(3) == 0 ? 1 + random.nextLong(amount) : amount;
      provider.charge(order.id(), paymentId, first);
      if (first < amount) {
        pause();
        provider.charge(order.id(), paymentId, amount - first);
      }
    }

    /** Tries a random refund, cancellation or expiry. */
    private void refundOrCancel(OrderId order, String key) {
      int kind = random.nextInt(8);
      Money amount = Money.of(random.nextBoolean() ? 5 : 1 + random.nextInt(10));
      List<ReturnedItem> oneMug = List.of(ReturnedItem.toStock(mug, 1));
      servers.callWithRetry(
          key,
          engine ->
              servers.history.log(
                  switch (kind) {
                    case 0 -> engine.orders().cancel(order, key);
                    case 1 -> expire(engine);
                    case 2, 3, 4 ->
                        engine.orders().grantRefund(order, NewRefund.empty().items(oneMug), key);
                    default -> engine.orders().refundGoodwill(order, amount, key);
                  }));
    }

    private static int expire(OrderingEngine engine) {
      MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
      SimulatedCluster.throwEngineFailure(report, IOException.class);
      return report.expiredOrders();
    }

    /**
     * Causes random incidents at the provider: failed refunds, dashboard refunds, chargebacks and
     * reinstatements. In a third of the runs, the only incidents are failed refunds.
     */
    private void causeIncidents() {
      int kinds = random.nextInt(3) == 0 ? 1 : 4;
      for (int i = 0; i < INCIDENTS; i++) {
        pause();
        pause();
        switch (random.nextInt(kinds)) {
          case 0 -> provider.failRefund();
          case 1 -> provider.refundInDashboard();
          case 2 -> provider.chargeBack();
          default -> provider.reinstate();
        }
      }
    }

    private void webhook(PaymentEvent event) {
      servers.history.log("provider: " + event);
      int deliveries = random.nextInt(3) == 0 ? 2 : 1;
      for (int i = 0; i < deliveries; i++) {
        startActivity(
            () -> {
              pause();
              if (random.nextInt(8) == 0) {
                DeterministicScheduler.sleep(Duration.ofMinutes(5).toNanos());
              }
              record(event);
            });
      }
    }

    private void record(PaymentEvent event) {
      if (mistake == Mistake.IGNORES_FAILED_REFUNDS
          && event.type() == PaymentEvent.Type.REFUND_FAILED) {
        return;
      }
      OrderId order = provider.orderOf(event.paymentId());
      checker.deliveryBegins(event);
      servers.callWithRetry(event, engine -> engine.payments().record(order, event).orElseThrow());
      checker.deliverySucceeded(event);
      servers.history.log("recorded " + event);
    }

    private void sendRefunds() {
      servers.callWithRetry(
          "sendRefunds",
          COMMANDS_PER_CALL,
          engine -> {
            var handler =
                new SimulatedRefundHandler(servers, provider, checker, mistake, isReliable);
            SimulatedCluster.throwEngineFailure(
                TestMaintenance.trySendRefunds(engine, handler), IOException.class);
          });
    }

    private List<PendingRefund> pendingRefunds() {
      return reader.payments().pendingRefunds(PageRequest.oldestFirst(100)).items();
    }

    /** Resolves the refunds that need an operator, while the senders keep running. */
    private void operate() {
      pendingRefunds().stream()
          .filter(refund -> refund.status() == PendingRefund.Status.NEEDS_OPERATOR)
          .forEach(this::resolve);
    }

    /**
     * Resolves a stuck refund as an operator would. Copies the order's events from the provider's
     * dashboard into the engine, and retries the refund a few seconds later.
     */
    private void resolve(PendingRefund refund) {
      servers.history.log("operator looks up " + refund);
      if (mistake != Mistake.RETRIES_WITHOUT_LOOKING) {
        provider.events(refund.orderId()).forEach(this::record);
      }
      DeterministicScheduler.sleep(1 + random.nextLong(MAX_OPERATOR_DELAY.toNanos()));
      servers.callWithRetry(
          "retryRefund",
          engine -> {
            boolean isAccepted = engine.payments().retryRefund(refund.id()).isAccepted();
            servers.history.log("operator retried " + refund.id() + ": " + isAccepted);
          });
    }

    private void end() {
      awaitIdle();
      OrderingEngine last = servers.endFaults();
      isReliable = true;
      for (int i = 0; i < FINAL_ROUNDS && !pendingRefunds().isEmpty(); i++) {
        DeterministicScheduler.sleep(LONGEST_BACKOFF.toNanos());
        operate();
        sendRefunds();
        awaitIdle();
      }
      pendingRefunds().forEach(refund -> servers.violations.append("never sent: " + refund + "\n"));
      orders.forEach(checker::checkAtEnd);
      last.audit().drifts().forEach(drift -> servers.violations.append(drift).append('\n'));
    }

    /**
     * Waits until the threads counted in {@code activities} and {@code jobs} have finished, and all
     * delayed requests have reached the provider.
     */
    private void awaitIdle() {
      for (int quiet = 0; quiet < 2; quiet = activities + jobs == 0 ? quiet + 1 : 0) {
        DeterministicScheduler.sleep(SimulatedRefundHandler.LEASE.toNanos());
      }
    }
  }
}
