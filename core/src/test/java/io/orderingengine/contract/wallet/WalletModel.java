package io.orderingengine.contract.wallet;

import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** One customer's balance and top-ups, by the rules of docs/integrations/balances.md. */
final class WalletModel {
  /** Oldest first. */
  final List<TopUp> topUps = new ArrayList<>();

  long balance;
  long vouchers;
  long spent;

  /** The payouts, less those that have returned. */
  long paidOut;

  static final class TopUp {
    final OrderId id;
    final Set<PaymentEvent> recorded = new HashSet<>();
    OrderState state = OrderState.AWAITING_PAYMENT;
    long pending;
    long lost;
    long collected;
    boolean isWrittenOff;

    TopUp(OrderId id) {
      this.id = id;
    }

    long debt() {
      return lost - collected;
    }

    long refundable() {
      return debt() > 0 ? 0 : Math.max(0, held(recorded) - pending);
    }
  }

  /** Returns what the provider holds for the shop after these events. */
  static long held(Collection<PaymentEvent> events) {
    long sum = 0;
    for (List<PaymentEvent> payment : byPayment(events)) {
      long refunded =
          payment.stream()
              .filter(
                  event -> event.type() == PaymentEvent.Type.REFUNDED && !hasFailed(event, payment))
              .mapToLong(event -> event.amount().amount())
              .sum();
      sum += received(payment) == 0 ? 0 : received(payment) - refunded - disputed(payment);
    }
    return sum;
  }

  static boolean hasFailed(PaymentEvent refund, Collection<PaymentEvent> events) {
    return events.contains(
        PaymentEvent.refundFailed(refund.paymentId(), refund.id(), refund.amount()));
  }

  static long received(Collection<PaymentEvent> events) {
    return byPayment(events).stream()
        .mapToLong(payment -> amounts(payment, PaymentEvent.Type.RECEIVED).max().orElse(0))
        .sum();
  }

  static long disputed(Collection<PaymentEvent> payment) {
    return Math.max(
        0,
        amounts(payment, PaymentEvent.Type.REVERSED).sum()
            - amounts(payment, PaymentEvent.Type.REINSTATED).sum());
  }

  private static Collection<List<PaymentEvent>> byPayment(Collection<PaymentEvent> events) {
    return events.stream().collect(Collectors.groupingBy(PaymentEvent::paymentId)).values();
  }

  private static LongStream amounts(Collection<PaymentEvent> events, PaymentEvent.Type type) {
    return events.stream()
        .filter(event -> event.type() == type)
        .mapToLong(event -> event.amount().amount());
  }

  void record(TopUp topUp, PaymentEvent event) {
    long held = held(topUp.recorded);
    long received = received(topUp.recorded);
    boolean isNew = topUp.recorded.add(event);
    long payment = received(topUp.recorded) - received;
    long other = held(topUp.recorded) - held - payment;
    boolean isNewReversal = event.type() == PaymentEvent.Type.REVERSED && isNew;
    topUp.state = payment > 0 ? OrderState.TOPPED_UP : topUp.state;
    balance += payment;
    long debt = topUp.debt();
    if (other < 0) {
      leave(topUp, -other, payment);
    } else {
      collect(topUp, payment + comeBack(topUp, other));
    }
    topUp.isWrittenOff &= topUp.debt() <= debt && !isNewReversal;
  }

  private void leave(TopUp topUp, long amount, long credited) {
    long replaced = Math.min(topUp.pending, amount);
    topUp.pending -= replaced;
    topUp.lost += amount - replaced;
    collect(topUp, Math.min(balance, credited + amount - replaced));
  }

  /** Undoes the losses, and returns the rest, which was a payout. */
  private long comeBack(TopUp topUp, long amount) {
    long undone = Math.min(topUp.lost, amount);
    topUp.lost -= undone;
    long released = Math.max(0, -topUp.debt());
    topUp.collected -= released;
    paidOut -= amount - undone;
    balance += released + amount - undone;
    return amount - undone;
  }

  void collect(TopUp topUp, long most) {
    long taken = Math.min(most, topUp.debt());
    topUp.collected += taken;
    balance -= taken;
  }

  long available() {
    long debts = topUps.stream().filter(each -> !each.isWrittenOff).mapToLong(TopUp::debt).sum();
    return Math.min(
        Math.max(0, balance - debts), topUps.stream().mapToLong(TopUp::refundable).sum());
  }

  void payOut(long amount) {
    balance -= amount;
    paidOut += amount;
    long rest = amount;
    for (int i = topUps.size() - 1; rest > 0; i--) {
      long part = Math.min(rest, topUps.get(i).refundable());
      topUps.get(i).pending += part;
      rest -= part;
    }
  }

  void returnPayout(TopUp topUp, long amount) {
    topUp.pending -= amount;
    balance += amount;
    paidOut -= amount;
  }

  TopUp find(OrderId id) {
    return topUps.stream().filter(each -> each.id.equals(id)).findAny().orElseThrow();
  }
}
