package io.orderingengine.handlers;

import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A refund handler that injects up to three kinds of fault, chosen by the random seed. To simulate
 * a slow call, the handler runs the scenario's concurrent actions before it returns. The test
 * therefore needs only one thread and is deterministic. Not thread-safe.
 */
final class FaultyRefundHandler implements RefundHandler {
  static final Duration KEY_LIFETIME = Duration.ofDays(1);

  private static final RefundHandlerFault[] FAULTS = RefundHandlerFault.values();

  private final RefundScenario scenario;
  private final FakeProvider provider;
  private final SplittableRandom random;
  private final List<RefundHandlerFault> faults;
  private final Duration keyLifetime;
  final boolean listsEvents;
  private final boolean listsKeys;

  /**
   * Maps each idempotency key to the payment events that the engine had recorded before it first
   * used that key.
   */
  private final Map<String, List<PaymentEvent>> knownAtFirstUse = new HashMap<>();

  /**
   * The wrong refund ids that this handler has returned and that the engine cannot recognize as
   * wrong.
   */
  final Set<String> undetectedWrongIds = new HashSet<>();

  private int faultPercent;
  private String lastId = "re";
  private boolean hasRequestInFlight;

  FaultyRefundHandler(RefundScenario scenario, FakeProvider provider, SplittableRandom random) {
    this.scenario = scenario;
    this.provider = provider;
    this.random = random;
    faults = random.ints(random.nextInt(1, 4), 1, FAULTS.length).mapToObj(i -> FAULTS[i]).toList();
    faultPercent = List.of(30, 60, 100).get(random.nextInt(3));
    keyLifetime = random.nextInt(4) == 0 ? Duration.ZERO : KEY_LIFETIME;
    listsEvents = random.nextBoolean();
    listsKeys = random.nextBoolean();
    scenario.log(
        "lists events: "
            + listsEvents
            + ", with keys: "
            + listsKeys
            + ", key lifetime: "
            + keyLifetime);
  }

  void repair() {
    faultPercent = 0;
  }

  private RefundHandlerFault nextFault() {
    RefundHandlerFault fault =
        random.nextInt(100) < faultPercent
            ? faults.get(random.nextInt(faults.size()))
            : RefundHandlerFault.NONE;
    // While a slow request is in flight, the provider must store every refusal under its
    // idempotency key. Otherwise, the slow request could still refund the money after its lease has
    // expired.
    return hasRequestInFlight && fault == RefundHandlerFault.REFUSED_UNSEEN
        ? RefundHandlerFault.REFUSED
        : fault;
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    RefundHandlerFault fault = nextFault();
    scenario.log(fault + " " + request);
    knownAtFirstUse.computeIfAbsent(request.key(), key -> scenario.recordedEvents());
    if (request.paymentId().equals(PaymentRecords.TRANSFER)
        || fault == RefundHandlerFault.UNKNOWN_PAYMENT) {
      throw new UnknownPaymentException(request.paymentId());
    }
    if (!provider.replays(request.key())) {
      scenario.checkOwed(request.amount());
    }
    beforeRequest(fault);
    boolean hasFunds =
        fault != RefundHandlerFault.REFUSED
            && fault != RefundHandlerFault.REFUSAL_LOST
            && request.amount().amount() <= scenario.books.held(request.paymentId());
    Optional<String> id = provider.execute(request, hasFunds).map(PaymentEvent::id);
    afterRequest(fault);
    String correctId = id.orElseThrow(() -> new RefundRefusedException("insufficient funds"));
    String returned = returnedId(fault, correctId);
    recordIfUndetectable(request, correctId, returned);
    scenario.log("refund " + correctId + " is returned as " + returned);
    return returned;
  }

  private void beforeRequest(RefundHandlerFault fault) throws IOException {
    switch (fault) {
      case THROWS_BEFORE -> throw new IOException("no connection");
      case ERROR_BEFORE -> throw new NoClassDefFoundError();
      case REFUSED_UNSEEN -> throw new RefundRefusedException("wrong credentials");
      case SLOW_REQUEST -> {
        boolean before = hasRequestInFlight;
        hasRequestInFlight = true;
        scenario.duringCall(lease().plusSeconds(1), false);
        hasRequestInFlight = before;
      }
      default -> {}
    }
  }

  private void afterRequest(RefundHandlerFault fault) throws IOException {
    switch (fault) {
      case THROWS_AFTER, REFUSAL_LOST -> throw new IOException("no response");
      case ERROR_AFTER -> throw new StackOverflowError();
      case OVERTAKEN -> scenario.duringCall(Duration.ofSeconds(random.nextInt(2)), true);
      case SLOW_RESPONSE -> scenario.duringCall(lease().plusSeconds(1), true);
      default -> {}
    }
  }

  private String returnedId(RefundHandlerFault fault, String correctId) {
    return switch (fault) {
      case NULL_ID -> null;
      case BLANK_ID -> random.nextBoolean() ? "" : " ";
      case REPEATED_ID -> lastId.equals("re") ? correctId : lastId;
      case FOREIGN_ID ->
          scenario.any(scenario.books.all(PaymentEvent.Type.REFUNDED)).orElseThrow().id();
      case INVENTED_ID -> "invented" + random.nextInt();
      default -> correctId;
    };
  }

  private void recordIfUndetectable(RefundRequest request, String correctId, String returned) {
    if (returned == null || returned.isBlank()) {
      return;
    }
    lastId = returned;
    boolean isRecognizable =
        knownAtFirstUse.get(request.key()).stream()
            .anyMatch(
                event ->
                    event.paymentId().equals(request.paymentId()) && event.id().equals(returned));
    if (!returned.equals(correctId) && !isRecognizable) {
      undetectedWrongIds.add(returned);
    }
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    if (!listsEvents) {
      return Optional.empty();
    }
    if (paymentId.equals(PaymentRecords.TRANSFER)) {
      throw new UnknownPaymentException(paymentId);
    }
    List<PaymentEvent> events =
        scenario.books.events().stream()
            .filter(event -> event.paymentId().equals(paymentId))
            .map(event -> listsKeys ? event : event.withRefundKey(null))
            .toList();
    return respond(nextFault(), paymentId, events);
  }

  @SuppressWarnings("NullOptional")
  private Optional<List<PaymentEvent>> respond(
      RefundHandlerFault fault, String paymentId, List<PaymentEvent> events) throws IOException {
    scenario.log(fault + " listing of " + paymentId);
    switch (fault) {
      case LISTING_THROWS -> throw new IOException("no listing");
      case LISTING_ERROR -> throw new NoClassDefFoundError();
      case UNKNOWN_PAYMENT -> throw new UnknownPaymentException(paymentId);
      case SLOW_LISTING -> scenario.duringCall(lease().plusSeconds(1), true);
      default -> {}
    }
    return fault == RefundHandlerFault.LISTING_NULL ? null : Optional.of(events);
  }

  @Override
  public Duration keyLifetime() {
    return keyLifetime;
  }
}
