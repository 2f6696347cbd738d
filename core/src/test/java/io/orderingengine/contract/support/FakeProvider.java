package io.orderingengine.contract.support;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An in-memory payment provider, which stores each result under its idempotency key, and can
 * simulate outages and lost responses. Thread-safe.
 */
public final class FakeProvider implements RefundHandler {
  public static final Duration LEASE = Duration.ofMinutes(5);
  public static final Duration KEY_LIFETIME = Duration.ofHours(1);

  /** How the provider responds to requests. */
  public enum Response {
    /** Makes each refund and returns its id. */
    ACCEPTS,
    /** Throws without making the refund. */
    FAILS,
    /** Makes the refund and then throws. */
    TIMES_OUT,
    /** Throws like {@code FAILS}, and also throws when asked to list events. */
    IS_DOWN,
    /** Rejects each refund request with an error that proves that no refund was made. */
    REFUSES,
    /**
     * Responds that the payment is unknown, both to refund requests and to requests to list events.
     */
    DOES_NOT_KNOW
  }

  public volatile Response response = Response.ACCEPTS;
  public volatile int responsesToLose;
  public volatile boolean supportsListing = true;
  public volatile boolean sendsTransfers;

  /** Whether a refund's event has the idempotency key of its request. */
  public volatile boolean echoesKeys;

  /** Chooses the id of each requested refund. */
  public volatile Function<RefundRequest, String> refundIds = request -> nextId();

  /** Runs before a request reaches the provider. */
  public volatile Consumer<RefundRequest> beforeRequest = request -> {};

  /** Runs after the provider has made a refund, but before it responds. */
  public volatile Consumer<PaymentEvent> beforeResponse = refund -> {};

  private final List<PaymentEvent> events = new ArrayList<>();
  private final List<RefundRequest> requests = new ArrayList<>();
  private final Map<OrderId, List<PaymentEvent>> refundsByOrder = new HashMap<>();
  private final Map<String, Result> results = new HashMap<>();
  private final InstantSource clock;
  private final Duration keyLifetime;

  /** The result for an idempotency key. {@code refund} is empty if the request was refused. */
  private record Result(Optional<PaymentEvent> refund, Instant expiresAt) {}

  /** Creates a provider that keeps its keys until {@link #expireKeys}. */
  public FakeProvider() {
    this(InstantSource.fixed(Instant.EPOCH), KEY_LIFETIME);
  }

  /** Creates a provider whose keys expire by the clock. */
  public FakeProvider(InstantSource clock, Duration keyLifetime) {
    this.clock = clock;
    this.keyLifetime = keyLifetime;
  }

  /** Adds an event to the provider's records, and returns the event. */
  public synchronized PaymentEvent add(PaymentEvent event) {
    events.add(event);
    return event;
  }

  private synchronized String nextId() {
    return "re_" + (events.size() + 1);
  }

  /** Makes a refund directly at the provider, as its dashboard would. */
  public synchronized PaymentEvent refund(String paymentId, long amount) {
    return add(PaymentEvent.refunded(paymentId, nextId(), Money.of(amount)));
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    beforeRequest.accept(request);
    PaymentEvent made = receive(request);
    beforeResponse.accept(made);
    if (losesResponse()) {
      throw withoutStackTrace(new IOException("timeout"));
    }
    return made.id();
  }

  private synchronized PaymentEvent receive(RefundRequest request) throws IOException {
    requests.add(request);
    return switch (response) {
      case ACCEPTS, TIMES_OUT -> execute(request, /* hasFunds= */ true).orElseThrow();
      case FAILS, IS_DOWN -> throw outage();
      case REFUSES -> throw withoutStackTrace(new RefundRefusedException("insufficient funds"));
      case DOES_NOT_KNOW ->
          throw withoutStackTrace(new UnknownPaymentException(request.paymentId()));
    };
  }

  private synchronized boolean losesResponse() {
    if (responsesToLose > 0) {
      responsesToLose--;
      return true;
    }
    return response == Response.TIMES_OUT;
  }

  /** Executes or replays a request without any fault. Returns empty if the request is refused. */
  public synchronized Optional<PaymentEvent> execute(RefundRequest request, boolean hasFunds) {
    if (!replays(request.key())) {
      Optional<PaymentEvent> refund = hasFunds ? Optional.of(make(request)) : Optional.empty();
      results.put(request.key(), new Result(refund, clock.instant().plus(keyLifetime)));
    }
    return results.get(request.key()).refund();
  }

  private PaymentEvent make(RefundRequest request) {
    PaymentEvent refund =
        PaymentEvent.refunded(request.paymentId(), refundIds.apply(request), request.amount())
            .withRefundKey(echoesKeys ? request.key() : null);
    refundsByOrder.computeIfAbsent(request.orderId(), order -> new ArrayList<>()).add(refund);
    return add(refund);
  }

  /** Returns whether a request with this key gets a stored result. */
  public synchronized boolean replays(String key) {
    Result result = results.get(key);
    return result != null && clock.instant().isBefore(result.expiresAt());
  }

  public synchronized void expireKeys() {
    results.clear();
  }

  /** Returns the events of all payments, oldest first. */
  public synchronized List<PaymentEvent> events() {
    return List.copyOf(events);
  }

  @Override
  public synchronized Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    if (!supportsListing) {
      return Optional.empty();
    } else if (response == Response.DOES_NOT_KNOW) {
      throw withoutStackTrace(new UnknownPaymentException(paymentId));
    } else if (response == Response.IS_DOWN) {
      throw outage();
    }
    return Optional.of(events.stream().filter(each -> each.paymentId().equals(paymentId)).toList());
  }

  @Override
  public boolean sendsTransfers() {
    return sendsTransfers;
  }

  @Override
  public Duration keyLifetime() {
    return keyLifetime;
  }

  @Override
  public Duration lease() {
    return LEASE;
  }

  /** Returns all requests, including those that failed. */
  public synchronized List<RefundRequest> requests() {
    return List.copyOf(requests);
  }

  /** Returns each refund that was made, formatted as {@code "<paymentId> <amount>"}. */
  public synchronized List<String> refunds() {
    return events.stream()
        .filter(event -> event.type() == PaymentEvent.Type.REFUNDED)
        .map(event -> event.paymentId() + " " + event.amount())
        .toList();
  }

  /** Returns the requested refunds that were made for an order, oldest first. */
  public synchronized List<PaymentEvent> refunds(OrderId order) {
    return List.copyOf(refundsByOrder.getOrDefault(order, List.of()));
  }

  private static IOException outage() {
    return withoutStackTrace(new IOException("the provider is down"));
  }

  /** Removes a simulated failure's stack trace, because the engine logs thousands of them. */
  public static <T extends Exception> T withoutStackTrace(T failure) {
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }
}
