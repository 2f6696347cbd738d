package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.rules.TransferRules;
import io.orderingengine.payment.PaymentEvent;
import java.util.List;
import java.util.Random;

/**
 * Generates typed payments and their corrections, among the other calls of a shop. Each call has
 * its own time, because the engine dates a correction after the order's last change.
 */
record TransferSequenceGenerator(Random random) {
  private static final long[] TOTALS = {0, 0, 0, 5, 19, 30, 45};

  List<Call> sequence() {
    var trade = new TradeSequenceGenerator(random);
    List<Call> calls = trade.opening();

    for (int step = 0; step < 30; step++) {
      long order = random.nextInt(6) == 0 ? 2 : 1;
      String reference = "t" + (step / 8 + random.nextInt(2));
      String payment = TransferRules.PREFIX + reference;
      calls.add(new Call.AdvanceClock(1));
      calls.add(
          switch (random.nextInt(17)) {
            case 0 ->
                new Call.RecordEvent(order, PaymentEvent.Type.RECEIVED, payment, payment, total(3));
            case 1, 2, 8, 9 -> new Call.RecordTransfer(order, reference, total(3));
            case 3, 4, 5, 6 -> new Call.CorrectPayment(order, payment, total(0));
            case 10 -> new Call.CorrectPayment(order, payment + "/2", total(0));
            case 11 -> new Call.FindTransfers(order, reference);
            case 7 ->
                random.nextBoolean()
                    ? new Call.CorrectPayment(order, "r" + order, 0)
                    : new Call.AcceptUnpaid(order);
            default -> withoutCredit(trade.step(order));
          });
    }
    calls.addAll(List.of(new Call.FindDebt(1), new Call.FindTax(null, 1)));
    return calls;
  }

  /** The model does not split store credit among several payments. */
  private static Call withoutCredit(Call call) {
    return call instanceof Call.AsCredit credit ? credit.refund() : call;
  }

  private long total(int from) {
    return TOTALS[from + random.nextInt(TOTALS.length - from)];
  }
}
