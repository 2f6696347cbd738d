package io.orderingengine.contract.model.drivers;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.FakeProvider.Response;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Executes refund-sending calls on the real engine. */
final class RefundSendingDriver {
  private final OrderingEngine engine;
  private final OrderingStore store;
  private final Clock clock;
  private final EntityNumbers numbers;
  private final Set<OrderId> claimed = new HashSet<>();
  private FakeProvider provider;
  private int keys;

  /** The results of calls during a running attempt that were not {@code RefundInProgress}. */
  private final List<String> violations = new ArrayList<>();

  RefundSendingDriver(
      OrderingEngine engine, OrderingStore store, Clock clock, EntityNumbers numbers) {
    this.store = store;
    this.clock = clock;
    this.engine = engine;
    this.numbers = numbers;
  }

  String execute(Call.OnSending call) {
    if (call instanceof Call.HandleRefunds c) {
      provider = new FakeProvider();
      provider.supportsListing = c.listsEvents();
      provider.echoesKeys = true;
      provider.refundIds = request -> "re" + (provider.refunds(request.orderId()).size() + 1);
      MaintenanceSettings.of(engine.maintenance()).refundHandler(provider);
      provider.beforeRequest = this::interfere;
      numbers.ignoreVersions();
      return ResultFormat.NOTHING;
    } else if (provider == null) {
      return ResultFormat.NOTHING;
    } else if (call instanceof Call.SendRefunds c) {
      return run(c.response());
    } else if (call instanceof Call.StoreClaim c) {
      return claim(id(c.order()), c.seconds());
    } else if (call instanceof Call.RetryRefund c) {
      return onRefund("retried", c.order(), c.isOldest(), engine.payments()::retryRefund);
    } else if (call instanceof Call.ManualRefund c) {
      return onRefund("manual", c.order(), c.isOldest(), engine.payments()::recordManualRefund);
    } else if (call instanceof Call.SettleAsCredit c) {
      return onRefund("settled", c.order(), c.isOldest(), this::settleTwice);
    } else if (call instanceof Call.RefundCredit c) {
      String key = "refund credit " + ++keys;
      Outcome<Order> first = refundCredit(c, key);
      return answer("uncredited", first.isAccepted() ? refundCredit(c, key) : first);
    } else if (call instanceof Call.ConfirmNotMade c) {
      return onRefund(
          "confirmed", c.order(), c.isOldest(), engine.payments()::confirmRefundNotMade);
    }
    return webhook((Call.RefundWebhook) call);
  }

  private String claim(OrderId order, long seconds) {
    List<PendingRefund> pending = engine.payments().pendingRefunds(order);
    if (pending.size() != 1
        || pending.get(0).lastError() != null
        || provider.requests().stream().anyMatch(request -> request.orderId().equals(order))
        || !claimed.add(order)) {
      return ResultFormat.NOTHING;
    }
    StoredPayments.claimed(store, pending.get(0).id(), clock.instant().plusSeconds(seconds));
    return ResultFormat.line("claimed", pending());
  }

  private Outcome<Order> refundCredit(Call.RefundCredit call, String key) {
    return call.most() == null
        ? engine.payments().refundStoreCredit(id(call.order()), key)
        : engine.payments().refundStoreCredit(id(call.order()), Money.of(call.most()), key);
  }

  private Outcome<Order> settleTwice(long refund) {
    String key = "settle " + ++keys;
    Outcome<Order> first = engine.payments().settleAsStoreCredit(refund, key);
    return first.isAccepted() ? engine.payments().settleAsStoreCredit(refund, key) : first;
  }

  /** Tries to settle and to confirm the refund that is being sent. */
  private void interfere(RefundRequest request) {
    engine.payments().pendingRefunds(request.orderId()).stream()
        .filter(refund -> refund.status() == PendingRefund.Status.SENDING)
        .flatMap(
            refund ->
                Stream.of(
                    settleTwice(refund.id()), engine.payments().confirmRefundNotMade(refund.id())))
        .map(outcome -> outcome.fold(order -> "accepted", Rejection::code))
        .filter(code -> !code.equals("REFUND_IN_PROGRESS"))
        .forEach(violations::add);
  }

  /**
   * Runs the refund task once. Sorts the requests by order number, because the engine may process
   * orders in any sequence.
   */
  private String run(Response response) {
    provider.response = response;
    int before = provider.requests().size();
    MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
    List<String> requests =
        provider.requests().stream()
            .skip(before)
            .sorted(Comparator.comparing(this::order))
            .map(
                request ->
                    ResultFormat.line("request", order(request), key(request), request.amount()))
            .toList();
    return !violations.isEmpty()
        ? "during an attempt: " + violations
        : ResultFormat.line(
            "sent", report.sentRefunds(), report.failures().size(), requests, pending());
  }

  private long order(RefundRequest request) {
    return numbers.number(Kind.ORDER, request.orderId().value());
  }

  /** Returns 1 if the request uses its order's first idempotency key, 2 for the second key, etc. */
  private int key(RefundRequest request) {
    return 1
        + provider.requests().stream()
            .filter(other -> other.orderId().equals(request.orderId()))
            .map(RefundRequest::key)
            .distinct()
            .toList()
            .indexOf(request.key());
  }

  private String webhook(Call.RefundWebhook c) {
    List<PaymentEvent> refunds = provider.refunds(id(c.order()));
    if (refunds.isEmpty()) {
      return ResultFormat.NOTHING;
    }
    PaymentEvent latest = refunds.get(refunds.size() - 1);
    var type = c.hasFailed() ? PaymentEvent.Type.REFUND_FAILED : PaymentEvent.Type.REFUNDED;
    var event =
        new PaymentEvent(
            type, latest.paymentId(), latest.id(), latest.amount(), latest.refundKey());
    return answer("webhook", engine.payments().record(id(c.order()), event));
  }

  private String onRefund(
      String kind, long order, boolean isOldest, LongFunction<Outcome<Order>> action) {
    List<PendingRefund> pending = engine.payments().pendingRefunds(id(order));
    return pending.isEmpty()
        ? ResultFormat.NOTHING
        : answer(kind, action.apply(pending.get(isOldest ? 0 : pending.size() - 1).id()));
  }

  private String answer(String kind, Outcome<Order> outcome) {
    return outcome.fold(
        order -> ResultFormat.line(kind, pending()),
        rejection -> ResultFormat.rejection(rejection.code()));
  }

  private List<String> pending() {
    List<String> lines = new ArrayList<>();
    for (long order = 1; numbers.isKnown(Kind.ORDER, order); order++) {
      for (PendingRefund refund : engine.payments().pendingRefunds(id(order))) {
        lines.add(
            ResultFormat.line(
                "pending", order, refund.amount(), refund.status(), refund.lastError() != null));
      }
    }
    return lines;
  }

  private OrderId id(long number) {
    return OrderId.of(numbers.id(Kind.ORDER, number));
  }
}
