package io.orderingengine.handlers;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.PendingRefund.Status;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A seeded random scenario in which two engines send the refunds of one order. It has three phases.
 * First, random actions and faults occur. Next, only maintenance runs, and must eventually stop
 * sending refunds. Finally, the handler is repaired, an operator resolves stuck refunds, and all
 * webhooks arrive.
 *
 * <p>The handler may return a wrong refund id. The engine detects this only if the payment's ledger
 * contained that id before the request. Otherwise, the engine counts the refund twice: under the
 * wrong id, and under the right id from the webhook. The customer may then get too little. Such a
 * scenario is checked only for three things: it terminates, the audit is clean, and no request
 * exceeds the amount that the shop has granted.
 */
final class RefundScenario implements AutoCloseable {
  private static final Duration LONGEST_BACKOFF = Duration.ofHours(9);
  private static final int RUNS_PER_REFUND = 11;
  private static final int OPERATOR_ROUNDS = 6;

  /** A deliberate bug outside the engine, which the checks must find. */
  enum SeededBug {
    NONE,
    PROVIDER_IGNORES_KEYS,
    OPERATOR_DOES_NOT_LOOK_UP,
    FAILURES_ARE_NOT_REPORTED,
    CLOCK_STANDS_STILL
  }

  final PaymentRecords books;
  final List<String> violations = new ArrayList<>();
  final List<String> log = new ArrayList<>();

  private final SettableClock clock = SettableClock.at(TestShop.START);
  private final SplittableRandom random;
  private final SeededBug bug;
  private final FaultyRefundHandler handler;
  private final List<OrderingEngine> engines;
  private final OrderingEngine shop;
  private final SimulatedOperator operator;
  private final OrderId order;
  private final boolean webhooksHaveKeys;
  private int stepsLeft;
  private boolean isQuiet;
  private int runningEngines;

  RefundScenario(long seed, SeededBug bug) {
    this.bug = bug;
    random = new SplittableRandom(seed);
    webhooksHaveKeys = random.nextBoolean();
    boolean ignoresKeys = bug == SeededBug.PROVIDER_IGNORES_KEYS;
    var provider =
        new FakeProvider(clock, ignoresKeys ? Duration.ZERO : FaultyRefundHandler.KEY_LIFETIME);
    provider.echoesKeys = true;
    books = new PaymentRecords(provider);
    handler = new FaultyRefundHandler(this, provider, random);
    var builder =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .clock(clock)
            .refundHandler(handler);
    engines = List.of(builder.build(), builder.build());
    shop = engines.get(0);
    operator =
        new SimulatedOperator(this, shop.payments(), bug != SeededBug.OPERATOR_DOES_NOT_LOOK_UP);
    var fixtures = ShopFixtures.over(shop);
    Checkout cart =
        Checkout.by(fixtures.user("Ada", 0).id())
            .item(fixtures.product("Mug", PaymentRecords.PRICE, 1).id(), 1);
    order = shop.orders().place(cart).orElseThrow().id();
  }

  void run() {
    pay();
    stepsLeft = random.nextInt(5, 50);
    while (stepsLeft > 0) {
      step();
    }
    isQuiet = true;
    sendUntilNothingWaits();
    handler.repair();
    resolveAll();
    books.events().forEach(this::deliver);
    resolveAll();
    checkEnd();
  }

  boolean hasUndetectedWrongId() {
    return !handler.undetectedWrongIds.isEmpty();
  }

  private void pay() {
    long first = oneOf(400L, PaymentRecords.PRICE, PaymentRecords.PRICE, 1_200L);
    receive("card", first);
    if (first < PaymentRecords.PRICE || random.nextInt(4) == 0) {
      receive(oneOf("other card", PaymentRecords.TRANSFER), oneOf(600L, 700L));
    }
  }

  private void receive(String payment, long amount) {
    occur(books.provider.add(PaymentEvent.received(payment, Money.of(amount))), 90);
  }

  private void step() {
    stepsLeft--;
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> grant(oneOf(100L, 100L, 300L));
      case 4 -> cancelSometimes();
      case 5, 6, 7 -> any(books.events().stream()).ifPresent(this::deliver);
      case 8 -> refundOrChargeBackExternally(oneOf(100L, 100L, 50L));
      case 9 -> any(books.outflows()).ifPresent(this::undo);
      case 10, 11 ->
          any(pending(Status.NEEDS_OPERATOR))
              .ifPresent(refund -> resolve(refund, random.nextInt(3) == 0));
      case 12 -> any(pending(Status.WAITING)).ifPresent(this::skipBackoff);
      default ->
          send(Duration.ofMinutes(runningEngines > 0 ? 0 : oneOf(0L, 1L, 6L, 6L, 60L, 1_500L)));
    }
  }

  private void grant(long amount) {
    if (shop.orders()
        .refundGoodwill(order, Money.of(amount))
        .fold(refund -> true, rejection -> false)) {
      log("granted " + amount);
      books.entitled -= amount;
    }
  }

  private void cancelSometimes() {
    if (random.nextInt(3) == 0
        && shop.orders().cancel(order).fold(any -> true, rejection -> false)) {
      log("cancelled");
      books.entitled = 0;
    }
  }

  /** Makes a dashboard refund or a chargeback on a random payment. */
  private void refundOrChargeBackExternally(long amount) {
    String payment = any(books.all(PaymentEvent.Type.RECEIVED)).orElseThrow().paymentId();
    if (books.held(payment) >= amount) {
      var chargeback =
          PaymentEvent.reversed(payment, "dispute" + books.events().size(), Money.of(amount));
      occur(
          random.nextInt(3) == 0
              ? books.provider.add(chargeback)
              : books.provider.refund(payment, amount),
          50);
    }
  }

  /** Makes a refund fail at the provider, or reinstates the funds of a chargeback. */
  private void undo(PaymentEvent event) {
    PaymentEvent.Type type =
        event.type() == PaymentEvent.Type.REFUNDED
            ? PaymentEvent.Type.REFUND_FAILED
            : PaymentEvent.Type.REINSTATED;
    occur(
        books.provider.add(
            new PaymentEvent(
                type, event.paymentId(), event.id(), event.amount(), event.refundKey())),
        50);
  }

  private void occur(PaymentEvent event, int promptPercent) {
    log("happened " + event);
    if (random.nextInt(100) < promptPercent) {
      deliver(event);
    }
  }

  void deliver(PaymentEvent event) {
    if (bug == SeededBug.FAILURES_ARE_NOT_REPORTED
        && event.type() == PaymentEvent.Type.REFUND_FAILED) {
      return;
    }
    PaymentEvent webhook = webhooksHaveKeys ? event : event.withRefundKey(null);
    log("recorded " + webhook);
    boolean isAccepted =
        shop.payments().record(order, webhook).fold(any -> true, rejection -> false);
    check(isAccepted || hasUndetectedWrongId(), "an event was rejected");
    books.delivered.add(event);
  }

  private void skipBackoff(PendingRefund refund) {
    log("early retry " + refund);
    var unused = shop.payments().retryRefund(refund.id());
  }

  private void resolve(PendingRefund refund, boolean paysManually) {
    operator.resolve(refund, paysManually, handler.listsEvents);
  }

  /** Advances the clock, and runs the refund task on an idle engine if there is one. */
  private void send(Duration pause) {
    clock.advance(bug == SeededBug.CLOCK_STANDS_STILL ? Duration.ZERO : pause);
    if (runningEngines < engines.size()) {
      log("run at " + clock.instant());
      var unused = engines.get(runningEngines++).maintenance().runOnce(MaintenanceTask.REFUNDS);
      runningEngines--;
    }
  }

  /**
   * Simulates a slow handler call. Advances the clock, and runs a second engine while the first
   * engine waits.
   */
  void duringCall(Duration time, boolean othersAct) {
    boolean wasQuiet = isQuiet;
    isQuiet |= !othersAct;
    log("the call takes " + time);
    clock.advance(time);
    for (int steps = isQuiet ? 0 : random.nextInt(4); steps > 0 && stepsLeft > 0; steps--) {
      step();
    }
    if (!isQuiet && random.nextBoolean()) {
      deliver(books.events().get(books.events().size() - 1));
    }
    send(Duration.ZERO);
    log("the call continues");
    isQuiet = wasQuiet;
  }

  /**
   * Runs the refund task until no refund is waiting, and reports a violation if that takes too many
   * runs. Each undelivered webhook raises the limit on runs, because the engine can find the
   * webhook's event at the provider and create another refund.
   */
  private void sendUntilNothingWaits() {
    int refunds =
        shop.payments().pendingRefunds(order).size()
            + books.events().size()
            - books.delivered.size();
    for (int runs = RUNS_PER_REFUND * refunds;
        runs > 0 && violations.isEmpty() && isSending();
        runs--) {
      send(LONGEST_BACKOFF);
    }
    check(!isSending(), "the sender does not stop");
  }

  private boolean isSending() {
    return Stream.concat(pending(Status.WAITING), pending(Status.SENDING)).findAny().isPresent();
  }

  /**
   * Lets the operator resolve all stuck refunds. If the engine has accepted a wrong refund id, the
   * provider's events can conflict with the ledger on every retry. The operator therefore pays
   * manually after the first round.
   */
  private void resolveAll() {
    for (int round = 0; round < OPERATOR_ROUNDS; round++) {
      boolean paysManually = hasUndetectedWrongId() && round > 0;
      for (PendingRefund refund : pending(Status.NEEDS_OPERATOR).toList()) {
        if (pending(Status.NEEDS_OPERATOR).anyMatch(refund::equals)) {
          resolve(refund, paysManually);
        }
      }
      sendUntilNothingWaits();
    }
  }

  /**
   * Checks that an amount about to be refunded is actually owed. Dashboard refunds and chargebacks
   * count only after their webhooks were delivered.
   */
  void checkOwed(Money amount) {
    long owed =
        books.excess(
            event ->
                event.refundKey() != null
                    || (!hasUndetectedWrongId() && books.delivered.contains(event)));
    check(
        amount.amount() <= owed + books.earlyReinstatements() || wrongIdBelongsToFailedRefund(),
        "more is sent than is owed: " + amount + " of " + owed);
  }

  /**
   * Returns whether the handler returned the id of a failed refund by mistake, and the engine
   * accepted that id. In that case, the engine is right to send the money again.
   */
  private boolean wrongIdBelongsToFailedRefund() {
    return books
        .all(PaymentEvent.Type.REFUND_FAILED)
        .anyMatch(event -> handler.undetectedWrongIds.contains(event.id()));
  }

  private void checkEnd() {
    check(shop.payments().pendingRefunds(order).isEmpty(), "a refund stays pending");
    check(shop.audit().isClean(), "the audit reports a drift");
    if (!hasUndetectedWrongId()) {
      long excess = books.excess(event -> true);
      check(excess <= 0, "the customer gets too little: " + excess);
      Order end = shop.orders().find(order).orElseThrow();
      long chargebacks = PaymentRecords.sum(books.chargebacks());
      long beyondReceived = Math.max(0, -(excess + books.entitled + chargebacks));
      long refundedTwice = Math.min(books.paidManually, beyondReceived);
      long due =
          end.payment().paidAt() == null ? -excess : Math.min(-excess, chargebacks + refundedTwice);
      check(end.toPay().amount() == due, "the amount due is " + end.toPay() + ", not " + due);
    }
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      violations.add(violation);
      log("VIOLATION: " + violation);
    }
  }

  List<PaymentEvent> recordedEvents() {
    return shop.payments().history(order).stream().map(RecordedPaymentEvent::event).toList();
  }

  private Stream<PendingRefund> pending(Status status) {
    return shop.payments().pendingRefunds(order).stream().filter(each -> each.status() == status);
  }

  <T> Optional<T> any(Stream<T> values) {
    List<T> all = values.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }

  void log(String line) {
    log.add("  ".repeat(runningEngines) + line);
  }

  @Override
  public void close() {
    engines.forEach(OrderingEngine::close);
  }
}
