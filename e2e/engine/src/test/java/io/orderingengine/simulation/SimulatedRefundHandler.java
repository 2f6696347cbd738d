package io.orderingengine.simulation;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.simulation.RefundSimulation.Mistake;
import io.orderingengine.simulation.SimulatedCardProvider.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The refund handler for one call of {@code sendRefunds}, with a simulated unreliable network.
 * Requests and responses can be lost, requests can arrive after the sender has timed out, and the
 * sender can crash.
 */
final class SimulatedRefundHandler implements RefundHandler {
  /**
   * How long an engine holds the lease on a refund that it is sending. The lease is longer than one
   * commit, one provider request and the clock skew combined.
   */
  static final Duration LEASE = Duration.ofMinutes(1);

  private static final long SLOWEST_RESPONSE = Duration.ofMillis(500).toNanos();
  private static final long LATEST_REQUEST = Duration.ofSeconds(20).toNanos();

  private final SimulatedCluster servers;
  private final SimulatedCardProvider provider;
  private final RefundChecker checker;
  private final Mistake mistake;
  private final boolean isReliable;

  /**
   * The payment events that the sending engine could have seen. The engine must take these events
   * into account when it requests a refund.
   */
  private final Set<PaymentEvent> known;

  /** The ways in which a refund request can succeed or fail. */
  private enum RequestOutcome {
    ANSWERED,
    REQUEST_LOST,
    REQUEST_LATE,
    RESPONSE_LOST,
    CRASH_BEFORE,
    CRASH_AFTER
  }

  SimulatedRefundHandler(
      SimulatedCluster servers,
      SimulatedCardProvider provider,
      RefundChecker checker,
      Mistake mistake,
      boolean isReliable) {
    this.servers = servers;
    this.provider = provider;
    this.checker = checker;
    this.mistake = mistake;
    this.isReliable = isReliable;
    known = checker.acknowledged();
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    checker.checkRequest(request);
    RequestOutcome outcome =
        isReliable || servers.random.nextBoolean()
            ? RequestOutcome.ANSWERED
            : RequestOutcome.values()[servers.random.nextInt(RequestOutcome.values().length)];
    servers.history.log(request + " " + outcome);
    Optional<PaymentEvent> refund = transmit(request, outcome);
    if (outcome == RequestOutcome.CRASH_BEFORE || outcome == RequestOutcome.CRASH_AFTER) {
      DeterministicScheduler.crash();
    }
    networkDelay();
    if (outcome != RequestOutcome.ANSWERED) {
      throw new IOException("timeout");
    }
    return refund.orElseThrow(() -> new IOException("insufficient funds")).id();
  }

  private Optional<PaymentEvent> transmit(RefundRequest request, RequestOutcome outcome) {
    networkDelay();
    Set<PaymentEvent> knownNow = Set.copyOf(known);
    if (outcome == RequestOutcome.REQUEST_LATE) {
      servers.start(
          () -> {
            DeterministicScheduler.sleep(servers.random.nextLong(LATEST_REQUEST));
            var unused = execute(request, knownNow);
          });
    }
    return outcome == RequestOutcome.ANSWERED
            || outcome == RequestOutcome.RESPONSE_LOST
            || outcome == RequestOutcome.CRASH_AFTER
        ? execute(request, knownNow)
        : Optional.empty();
  }

  private Optional<PaymentEvent> execute(RefundRequest request, Set<PaymentEvent> knownThen) {
    String key =
        mistake == Mistake.SENDS_NEW_KEYS
            ? "key-" + DeterministicScheduler.nanoTime()
            : request.key();
    return provider.refund(request, key, id -> checker.checkRefund(request, id, knownThen));
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    if (provider.kind == Kind.CANNOT_LIST || mistake == Mistake.HIDES_LISTING) {
      return Optional.empty();
    }
    if (mistake == Mistake.LISTS_NOTHING) {
      return Optional.of(List.of());
    }
    if (!isReliable && servers.random.nextInt(10) == 0) {
      throw new IOException("unavailable");
    }
    List<PaymentEvent> events = new ArrayList<>(provider.events(paymentId));
    Collections.shuffle(events, servers.random);
    servers.history.log("listed " + events);
    events.forEach(checker::deliveryBegins);
    known.addAll(events);
    networkDelay();
    return Optional.of(events);
  }

  private void networkDelay() {
    DeterministicScheduler.sleep(
        servers.random.nextInt(4) == 0 ? servers.random.nextLong(SLOWEST_RESPONSE) : 1);
  }

  @Override
  public Duration keyLifetime() {
    return mistake == Mistake.HIDES_LISTING ? Duration.ofDays(30) : provider.keyLifetime;
  }

  @Override
  public Duration lease() {
    return LEASE;
  }
}
