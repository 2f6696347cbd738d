package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Item;
import io.orderingengine.contract.model.ModelRows.Order;
import java.util.List;

/** Formats an order of the model as text lines, for comparison with a store's rows. */
final class OrderLines {
  private OrderLines() {}

  static void add(Order o, long version, List<String> lines) {
    lines.add(
        Text.line(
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
            o.goodwill,
            o.kept == 0 ? null : o.kept,
            o.settled,
            o.deducted,
            o.externalId,
            o.expires,
            o.accepted,
            o.shippedAt,
            version,
            o.created,
            o.lastChange()));
    for (Item i : o.items) {
      lines.add(
          Text.line(
              "item",
              o.id,
              i.option().id,
              i.name(),
              i.unitPrice(),
              i.quantity(),
              i.share(),
              i.charge() == 0 ? null : i.charge(),
              o.back(i).refunded(),
              o.back(i).restocked()));
    }
    lines.add(
        Text.line(
            "payment", o.id, o.payment, o.amount(), o.paidAt, o.reference, o.created, o.modified));
  }
}
