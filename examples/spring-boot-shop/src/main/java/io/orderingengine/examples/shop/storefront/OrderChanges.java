package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.stereotype.Component;

/** Tells what has become of an order since it was placed. Templates call it as {@code @changes}. */
@Component("changes")
public final class OrderChanges {
  /** Returns what the customer pays in the end, or what a cancelled order would have cost. */
  public Money price(Order order) {
    return order.status() == OrderStatus.CANCELLED
        ? order.paymentAmount()
        : order.paymentAmount().minus(order.refundedAmount());
  }

  /** Lists the exchanges, and the units that are no longer part of the order. */
  public List<String> of(OrderDetails details) {
    Order order = details.order();
    List<String> changes = new ArrayList<>();
    for (Exchange swap : details.exchanges()) {
      String given = item(order, swap.returnedItemId()).name();
      String taken = item(order, swap.replacementItemId()).name();
      changes.add("Exchanged: %s × %s for %s".formatted(swap.quantity(), given, taken));
    }
    for (CreditNote note : details.creditNotes()) {
      note.lines().stream()
          .filter(line -> line.type() == CreditNoteLine.Type.RETURN && !note.cancellation())
          .forEach(line -> changes.add(describe(details, note, line)));
    }
    return changes;
  }

  /** Names the units of a credit note. */
  public String describe(OrderDetails details, CreditNote note, CreditNoteLine line) {
    String what =
        note.cancellation() ? "Cancelled" : isReturn(details, note, line) ? "Return" : "Removed";
    return "%s: %s × %s".formatted(what, line.quantity(), line.name());
  }

  /**
   * A note does not tell where its units were, so the returned units count for the latest notes.
   */
  private static boolean isReturn(OrderDetails details, CreditNote note, CreditNoteLine line) {
    OrderItem item = item(details.order(), Objects.requireNonNull(line.itemId()));
    long later =
        details.creditNotes().stream()
            .skip(details.creditNotes().indexOf(note) + 1L)
            .flatMap(each -> each.lines().stream())
            .filter(each -> Objects.equals(each.itemId(), line.itemId()))
            .mapToLong(CreditNoteLine::quantity)
            .sum();
    return item.shipped() - details.returnable(item.id()) > later;
  }

  private static OrderItem item(Order order, long id) {
    return order.items().stream().filter(item -> item.id() == id).findAny().orElseThrow();
  }
}
