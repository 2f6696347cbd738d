package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Item;
import io.orderingengine.contract.model.rules.ModelState.Order;
import java.util.List;

/** Formats an order of the model as text lines, for comparison with a store's rows. */
final class ModelOrderFormatter {
  private ModelOrderFormatter() {}

  static void add(Order o, long version, List<String> lines) {
    long kept = o.withheld + ExchangeRules.valueOfReplacements(o);
    lines.add(
        ResultFormat.line(
            "order",
            o.id,
            o.user.id,
            o.issued == null ? null : o.issued.id,
            o.status,
            o.total,
            o.discount,
            o.amount(),
            o.fee == 0 ? null : o.fee,
            o.prepaid,
            o.otherRefunds() == 0 ? null : o.otherRefunds(),
            kept == 0 ? null : kept,
            o.settled,
            o.deducted,
            o.externalId,
            o.expires,
            o.accepted,
            o.shippedAt,
            o.holds.isEmpty() ? null : String.join(",", o.holds),
            o.termDays,
            version,
            o.created,
            o.lastChange()));
    o.metadata.forEach((key, value) -> lines.add(ResultFormat.line("metadata", o.id, key, value)));
    if (o.successor != null) {
      lines.add(ResultFormat.line("replacement", o.id, o.successor.id, o.successor.replacements));
    }
    for (Item i : o.items) {
      lines.add(
          ResultFormat.line(
              "item",
              o.id,
              i.option().id,
              i.name(),
              i.unitPrice(),
              i.quantity(),
              i.share(),
              i.charge() == 0 ? null : i.charge(),
              o.returned(i).refunded(),
              o.returned(i).restocked()));
    }
    lines.add(
        ResultFormat.line(
            "payment", o.id, o.payment, o.amount(), o.paidAt, o.reference, o.created, o.modified));
  }
}
