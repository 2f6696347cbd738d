package io.orderingengine.contract.books.trade;

import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_PARTLY;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_TOO_MUCH;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_WHEN_CANCELLED;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_WHEN_UNPAID;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_WHEN_WRITTEN_OFF;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_WHOLLY;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTED_WITH_TOO_LITTLE_BALANCE;
import static io.orderingengine.contract.books.trade.TradeSituation.COLLECTION_LOWERED_REFUNDS;
import static io.orderingengine.contract.books.trade.TradeSituation.CREDIT_REFUNDED_TWICE;
import static io.orderingengine.contract.books.trade.TradeSituation.DASHBOARD_REFUND_WITHOUT_DEBT;
import static io.orderingengine.contract.books.trade.TradeSituation.ENDED_BY_COLLECTING;
import static io.orderingengine.contract.books.trade.TradeSituation.ENDED_BY_WRITE_OFF;
import static io.orderingengine.contract.books.trade.TradeSituation.MANUAL_REFUND_MADE_TWICE;
import static io.orderingengine.contract.books.trade.TradeSituation.REFUND_FAILED;
import static io.orderingengine.contract.books.trade.TradeSituation.SETTLED_AS_CREDIT;
import static io.orderingengine.contract.books.trade.TradeSituation.SETTLED_DURING_ATTEMPT;
import static io.orderingengine.contract.books.trade.TradeSituation.UNKNOWN_REFUND_WAS_MADE;
import static io.orderingengine.contract.books.trade.TradeSituation.UNKNOWN_REFUND_WAS_NOT_MADE;
import static io.orderingengine.contract.books.trade.TradeSituation.WRITTEN_OFF;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.NotCollectable;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundOutcomeUnknown;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.WriteOffRefused;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The provider's and the operator's random actions on the money of one {@link TradedOrder}. */
record TradePayments(TradeSession trade, TradedOrder order) {
  /** Makes a random action, which is usually one that the order's amounts invite. */
  void act() {
    if (order.credited > 0 && oneIn(6)) {
      refundCredit();
    } else if (order.owed() > 0 && !oneIn(4)) {
      trade
          .any(List.<Runnable>of(this::refundManually, this::settle, this::send, this::send))
          .run();
    } else if (order.due() > 0 ? !oneIn(3) : oneIn(12)) {
      trade.any(List.<Runnable>of(this::collect, this::collect, this::writeOff)).run();
    } else {
      moveCardMoney(trade.any(order.cards));
    }
  }

  private boolean oneIn(int cases) {
    return trade.random.nextInt(cases) == 0;
  }

  private Payments payments() {
    return trade.engine().payments();
  }

  private void record(PaymentEvent event) {
    String call = event.type() + " " + event.amount() + " of " + event.paymentId();
    trade.expect(true, call, payments().record(order.id, event));
  }

  void receive() {
    TradedCard card = order.card(0).received > 0 && oneIn(3) ? order.card(1) : order.card(0);
    card.received += !oneIn(3) && order.due() > 0 ? order.due() : trade.someOf(400);
    record(PaymentEvent.received(card.id, Money.of(card.received)));
  }

  private void moveCardMoney(TradedCard card) {
    if (card.disputed > 0 && oneIn(2)) {
      long amount = trade.someOf(card.disputed);
      card.disputed -= amount;
      record(PaymentEvent.reinstated(card.id, trade.key(), Money.of(amount)));
    } else if (!card.refunds.isEmpty() && oneIn(2)) {
      PaymentEvent refund = card.refunds.remove(trade.random.nextInt(card.refunds.size()));
      record(PaymentEvent.refundFailed(card.id, refund.id(), refund.amount()));
      trade.count(REFUND_FAILED, true);
    } else if (card.received > card.disputed && oneIn(3)) {
      long amount = someOf(oneIn(3) ? card.received - card.disputed : card.held());
      card.disputed += amount;
      order.writeOff.noteReversal();
      record(PaymentEvent.reversed(card.id, trade.key(), Money.of(amount)));
    } else if (card.refundable() > 0) {
      refundInDashboard(card);
    }
  }

  private long someOf(long most) {
    return trade.someOf(most / trade.any(List.of(1, 1, 5)));
  }

  private void refundInDashboard(TradedCard card) {
    long twice = order.refundedTwice();
    var refund = PaymentEvent.refunded(card.id, trade.key(), Money.of(someOf(card.refundable())));
    card.refunds.add(refund);
    record(refund);
    trade.count(CREDIT_REFUNDED_TWICE, order.refundedTwice() > twice && order.credited > 0);
    trade.count(MANUAL_REFUND_MADE_TWICE, order.refundedTwice() > twice && order.sentToBank > 0);
    trade.count(DASHBOARD_REFUND_WITHOUT_DEBT, order.due() == 0 && order.credited > 0);
  }

  private PendingRefund anyPending() {
    return trade.any(payments().pendingRefunds(order.id));
  }

  private void refundManually() {
    PendingRefund refund = anyPending();
    trade.expect(
        true, "manual refund " + refund.amount(), payments().recordManualRefund(refund.id()));
    order.sentToBank += refund.amount().amount();
  }

  private Totals today() {
    return TradeDays.today(trade.engine(), trade.clock);
  }

  private void settle() {
    PendingRefund refund = anyPending();
    String key = trade.key();
    Totals before = today();
    trade.expect(
        true, "settle " + refund.amount(), payments().settleAsStoreCredit(refund.id(), key));
    assertThat(payments().settleAsStoreCredit(refund.id(), key).wasReplayed()).isTrue();
    assertThat(code(payments().settleAsStoreCredit(refund.id(), key + " again")))
        .isEqualTo("REFUND_NOT_PENDING");
    order.credited += refund.amount().amount();
    Amounts moved = today().refunds().minus(before.refunds());
    assertThat(moved.total()).as("change of the refunds").isEqualTo(Money.ZERO);
    long whole = refund.amount().amount();
    assertThat(moved.balance().amount())
        .as("refunds that moved to the balance")
        .isBetween(order.isPaid && order.isPlain ? whole : 0, order.wasSale() ? whole : 0);
    trade.count(SETTLED_AS_CREDIT, true);
  }

  private void refundCredit() {
    Money refunds = today().refunds().total();
    boolean isPlain = order.isPlain && order.due() == 0 && order.collected == 0;
    long kept = order.credited % 3 == 0 ? 0 : order.credited / 3;
    Money most = Money.of(order.credited - kept);
    trade.expect(
        true, "refund credit " + most, payments().refundStoreCredit(order.id, most, trade.key()));
    order.credited = kept;
    if (isPlain) {
      assertThat(today().refunds().total()).as("the day's refunds").isEqualTo(refunds);
    }
    trade.count(TradeSituation.CREDIT_REFUNDED_TO_CARD, true);
  }

  private static String code(Outcome<Order> outcome) {
    return outcome.fold(any -> "accepted", Rejection::code);
  }

  /** Sends refunds through a provider that cannot list events, and often times out. */
  private void send() {
    trade.expect(true, "retry", payments().retryRefund(anyPending().id()));
    var attempt = new Attempt(!oneIn(3), !oneIn(3));
    OrderingEngine engine = trade.engine();
    MaintenanceSettings.of(engine.maintenance()).refundHandler(request -> send(request, attempt));
    var unused = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);
    assertThat(attempt.interferences).isNotEmpty().containsOnly("REFUND_IN_PROGRESS");
    trade.count(SETTLED_DURING_ATTEMPT, true);
    if (attempt.timesOut) {
      resolve(attempt, engine);
    }
  }

  /** How the provider responds, and what happened while it did. */
  private static final class Attempt {
    final boolean timesOut;
    final boolean isMade;
    final List<String> interferences = new ArrayList<>();
    long refundId;
    PaymentEvent refund;

    Attempt(boolean timesOut, boolean mayRefund) {
      this.timesOut = timesOut;
      isMade = !timesOut || mayRefund;
    }
  }

  private String send(RefundRequest request, Attempt attempt) {
    if (!request.orderId().equals(order.id) || attempt.refund != null) {
      throw withoutStackTrace(new RefundRefusedException("the card is closed"));
    }
    trade.calls.add(
        "send %s, made: %s, times out: %s"
            .formatted(request.amount(), attempt.isMade, attempt.timesOut));
    for (PendingRefund refund : payments().pendingRefunds(order.id)) {
      if (refund.status() == PendingRefund.Status.SENDING) {
        attempt.refundId = refund.id();
        attempt.interferences.add(code(payments().settleAsStoreCredit(refund.id(), trade.key())));
      }
    }
    attempt.refund =
        PaymentEvent.refunded(request.paymentId(), "sent " + trade.key(), request.amount())
            .withRefundKey(request.key());
    if (attempt.isMade) {
      order.cards.stream()
          .filter(card -> card.id.equals(request.paymentId()))
          .forEach(card -> card.refunds.add(attempt.refund));
    }
    if (attempt.timesOut) {
      throw withoutStackTrace(new IllegalStateException("timed out"));
    }
    return attempt.refund.id();
  }

  private static RuntimeException withoutStackTrace(RuntimeException failure) {
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  /** Ends an unknown outcome as an operator does, and tries to credit the refund too early. */
  private void resolve(Attempt attempt, OrderingEngine sender) {
    long id = attempt.refundId;
    assertThat(code(payments().confirmRefundNotMade(id))).isEqualTo("REFUND_IN_PROGRESS");
    assertThat(code(payments().settleAsStoreCredit(id, trade.key())))
        .isIn("REFUND_IN_PROGRESS", "REFUND_OUTCOME_UNKNOWN");
    trade.clock.advance(Duration.ofMinutes(6));
    var unused = sender.maintenance().runOnce(MaintenanceTask.REFUNDS);
    trade.expect(
        new RefundOutcomeUnknown(order.id, id),
        "settle",
        payments().settleAsStoreCredit(id, trade.key()));
    if (attempt.isMade) {
      record(attempt.refund);
    } else {
      trade.expect(true, "confirm", payments().confirmRefundNotMade(id));
      settle();
    }
    trade.count(attempt.isMade ? UNKNOWN_REFUND_WAS_MADE : UNKNOWN_REFUND_WAS_NOT_MADE, true);
  }

  private void collect() {
    long due = order.due();
    boolean isWhole = oneIn(3);
    long amount = isWhole ? due : oneIn(5) ? due + 1 : trade.someOf(due / 2);
    String key = trade.key();
    Supplier<Outcome<Order>> call =
        () ->
            isWhole
                ? payments().collect(order.id, key)
                : payments().collect(order.id, Money.of(amount), key);
    if (due == 0 || amount > due) {
      trade.expect(new NotCollectable(order.id, Money.of(due)), "collect " + amount, call.get());
      trade.count(COLLECTED_TOO_MUCH, due > 0);
      return;
    }
    if (oneIn(4)) {
      collectWithTooLittle(amount, call);
    }
    collect(amount, call);
  }

  private void collectWithTooLittle(long amount, Supplier<Outcome<Order>> call) {
    Money spare = Money.of(trade.books.balance(order.user) - amount + 1);
    trade.engine().balances().withdraw(order.user, spare).orElseThrow();
    var rejection = new InsufficientBalance(order.user, Money.of(amount), Money.of(amount - 1));
    trade.expect(rejection, "collect with too little", call.get());
    trade.engine().balances().topUp(order.user, spare).orElseThrow();
    trade.count(COLLECTED_WITH_TOO_LITTLE_BALANCE, true);
  }

  private void collect(long amount, Supplier<Outcome<Order>> call) {
    trade.count(amount == order.due() ? COLLECTED_WHOLLY : COLLECTED_PARTLY, true);
    trade.count(COLLECTED_WHEN_CANCELLED, order.isCancelled);
    trade.count(COLLECTED_WHEN_UNPAID, order.isUnpaid());
    trade.count(COLLECTED_WHEN_WRITTEN_OFF, order.writtenOff() > 0);
    Totals before = today();
    trade.expect(true, "collect " + amount, call.get());
    assertThat(call.get().wasReplayed()).isTrue();
    if (!order.isUnpaid()) {
      verifyCollection(amount, before, today());
    }
    order.collect(amount);
  }

  /** Checks the column of the totals. If the debt has several causes, either column is allowed. */
  private void verifyCollection(long amount, Totals before, Totals after) {
    long lowered = before.refunds().minus(after.refunds()).total().amount();
    long recovered = after.recovered().minus(before.recovered()).total().amount();
    long credit = Math.min(order.credited, order.refundedTwice());
    long otherDebts = order.disputed() + order.refundedTwice() - credit;
    assertThat(lowered + recovered).as("collected in the totals").isEqualTo(amount);
    assertThat(lowered)
        .as("lowered refunds")
        .isBetween(
            Math.max(0, amount - otherDebts - order.sentToBank),
            Math.min(order.collected + amount, credit));
    trade.count(COLLECTION_LOWERED_REFUNDS, lowered > 0);
  }

  void writeOff() {
    long due = order.due();
    Outcome<Order> outcome = payments().writeOff(order.id);
    if (order.writeOff.isInForce(due, order.isUnpaid())) {
      // With nothing due, the Javadoc allows both a repeat and a rejection.
      trade.expect(due > 0 || outcome.isAccepted(), "write off again", outcome);
    } else if (due == 0 || order.unitsToShip() > 0) {
      trade.expect(
          new WriteOffRefused(order.id, due == 0 ? 0 : order.unitsToShip()), "write off", outcome);
    } else {
      trade.expect(true, "write off", outcome);
      order.writeOff.begin(due);
      order.countsReceipts |= order.isUnpaid();
      trade.count(WRITTEN_OFF, true);
    }
  }

  /** Ends the outstanding amount by collecting or a write-off, and settles the pending refunds. */
  void finish() {
    if (order.outstanding() > 0 && oneIn(2)) {
      String key = trade.key();
      collect(order.due(), () -> payments().collect(order.id, key));
      trade.count(ENDED_BY_COLLECTING, true);
    } else if (order.outstanding() > 0) {
      shipEverything();
      writeOff();
      trade.count(ENDED_BY_WRITE_OFF, true);
    }
    while (order.owed() > 0) {
      settle();
    }
  }

  private void shipEverything() {
    Orders orders = trade.engine().orders();
    if (order.isUnpaid()) {
      order.isAccepted = trade.expect(true, "accept", orders.acceptUnpaid(order.id));
    }
    for (var option : trade.books.options) {
      long units = order.units(option, false);
      if (units > 0) {
        var parcel =
            orders.ship(order.id, NewShipment.of(option, units).alreadyLeft(), trade.key());
        trade.expect(true, "ship " + units + " of " + option, parcel);
        order.ship(parcel.orElseThrow().id(), option, units);
      }
    }
  }
}
