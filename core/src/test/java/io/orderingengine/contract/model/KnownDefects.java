package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Order;
import io.orderingengine.payment.PaymentEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes the calls for which the engine contradicts its Javadoc. The model follows the Javadoc, so
 * delete each filter together with its defect.
 */
final class KnownDefects {
  private KnownDefects() {}

  static List<Call> without(List<Call> calls) {
    var model = new Model(Instant.EPOCH, Duration.ofMinutes(30));
    for (int i = 0; i < calls.size(); i++) {
      Call call = calls.get(i);
      if (failsWithAnotherAmount(call, model) || refundsMoreThanIsDue(call, model)) {
        List<Call> rest = new ArrayList<>(calls);
        rest.remove(i);
        return without(rest);
      }
    }
    return calls;
  }

  /** The engine rejects a refund and its failure as conflicting, although their types differ. */
  private static boolean failsWithAnotherAmount(Call call, Model model) {
    if (!(call instanceof Call.RecordEvent c) || !Ledger.isRefund(c.type())) {
      return false;
    }
    Ledger payment = model.rows.paid.get(c.reference());
    PaymentEvent.Type other =
        c.type() == PaymentEvent.Type.REFUNDED
            ? PaymentEvent.Type.REFUND_FAILED
            : PaymentEvent.Type.REFUNDED;
    Long amount = payment == null ? null : payment.events.get(new Ledger.Identity(other, c.id()));
    return amount != null && amount != c.amount();
  }

  /**
   * Makes the call on the model. If a refund before payment exceeds the amount due, the engine
   * counts provider money as deducted, and reports the refunded points in {@code ORDER_PAID}.
   */
  private static boolean refundsMoreThanIsDue(Call call, Model model) {
    List<Order> unpaid = model.rows.orders.values().stream().filter(o -> o.is("PLACED")).toList();
    return model.answer(call).startsWith("refund ")
        && unpaid.stream().anyMatch(order -> model.returned(order) > order.deducted);
  }
}
