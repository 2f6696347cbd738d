package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.payment.PaymentEvent;
import java.util.ArrayList;
import java.util.List;

/** The model's rules for the references of transfers. */
public record TransferRules(ReferenceModel model) {
  public static final String PREFIX = "manual-";

  String record(Order order, Call.RecordTransfer c) {
    List<ModelPayment> uses = uses(c.reference());
    for (ModelPayment use : uses) {
      long current = amount(use);
      if (use.order == order && (c.amount() == use.received || c.amount() == current)) {
        return ResultFormat.line("order", order.id);
      } else if (current > 0) {
        return use.order == order
            ? conflict(use, c.amount())
            : ResultFormat.rejection("PAYMENT_OF_ANOTHER_ORDER", use.reference, use.order.id);
      }
    }
    return model.paymentRules.receive(order, id(c.reference(), uses.size() + 1), c.amount());
  }

  /** Answers a total that is reported for a transfer after its correction. */
  String repeat(ModelPayment corrected, long total) {
    return total == corrected.received || total == amount(corrected)
        ? ResultFormat.line("order", corrected.order.id)
        : conflict(corrected, total);
  }

  private String conflict(ModelPayment known, long total) {
    return ResultFormat.rejection(
        "CONFLICTING_PAYMENT_EVENT",
        PaymentEvent.Type.RECEIVED,
        known.reference,
        total,
        amount(known));
  }

  String find(Call.FindTransfers c) {
    Order order = model.rows.orders.get(c.order());
    List<ModelPayment> own = order == null ? List.of() : order.payments;
    List<ModelPayment> uses = uses(c.reference());
    return ResultFormat.line(
        "transfers",
        own.stream().filter(each -> each.reference.startsWith(PREFIX)).map(this::text).toList(),
        uses.isEmpty() ? null : text(uses.get(uses.size() - 1)));
  }

  private String text(ModelPayment use) {
    return ResultFormat.line("transfer", use.order.id, use.reference, use.received, amount(use));
  }

  private long amount(ModelPayment use) {
    return Math.max(0, use.received - model.reversed(use));
  }

  private List<ModelPayment> uses(String reference) {
    List<ModelPayment> uses = new ArrayList<>();
    while (model.rows.providerPayments.containsKey(id(reference, uses.size() + 1))) {
      uses.add(model.rows.providerPayments.get(id(reference, uses.size() + 1)));
    }
    return uses;
  }

  private static String id(String reference, int use) {
    return PREFIX + reference + (use == 1 ? "" : "/" + use);
  }
}
