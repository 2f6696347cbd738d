package io.orderingengine.spring.console.internal.fallback;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderTax;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxBreakdown;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of an order's page that {@link Orders#details} reads at one moment. Behind a decorator,
 * it comes from the older queries, because a proxy may filter those and forward newer ones.
 *
 * @param tax the tax of the order's price, or null if it has no rates or they cannot be read
 * @param taxedRefunds empty if the order has no rates
 */
public record OrderContents(
    Order order,
    Map<String, String> metadata,
    List<Shipment> shipments,
    List<Exchange> exchanges,
    List<CreditNote> creditNotes,
    @Nullable TaxBreakdown tax,
    List<TaxedRefund> taxedRefunds) {

  /** A refund or a cancellation with its tax. */
  public record TaxedRefund(
      Instant createdAt,
      boolean cancellation,
      boolean onlyLoweredDue,
      boolean hasUnits,
      TaxBreakdown tax) {}

  public static OrderContents read(TolerantReads reads, Order order) {
    Optional<OrderDetails> details = reads.details(order.id());
    return details.isPresent() && !reads.isDecorated(OrderingEngine::orders)
        ? of(details.get())
        : readSeparately(reads, order, details.map(OrderDetails::creditNotes).orElse(List.of()));
  }

  private static OrderContents of(OrderDetails details) {
    List<TaxedRefund> refunds = new ArrayList<>();
    for (CreditNote note : details.creditNotes()) {
      boolean hasUnits = note.lines().stream().anyMatch(line -> line.quantity() > 0);
      if (note.tax() != null) {
        refunds.add(
            new TaxedRefund(
                note.createdAt(),
                note.cancellation(),
                note.deducted().equals(note.amount()),
                hasUnits,
                note.tax()));
      }
    }
    return new OrderContents(
        details.order(),
        details.metadata(),
        details.shipments(),
        details.exchanges(),
        details.creditNotes(),
        details.tax(),
        refunds);
  }

  private static OrderContents readSeparately(
      TolerantReads reads, Order order, List<CreditNote> notes) {
    Orders orders = reads.engine().orders();
    OrderId id = order.id();
    OrderTax tax =
        TolerantReads.<Map<OrderId, OrderTax>>orElse(() -> orders.taxes(List.of(id)), Map::of)
            .get(id);
    Optional<List<TaxedRefund>> refunds =
        tax == null
            ? Optional.empty()
            : TolerantReads.orElse(
                () -> Optional.of(withTax(orders.refunds(id), tax)), Optional::empty);
    return new OrderContents(
        order,
        reads.metadata(id),
        orders.shipments(id),
        reads.exchanges(order),
        notes,
        tax == null || refunds.isEmpty() ? null : tax.order(),
        refunds.orElse(List.of()));
  }

  private static List<TaxedRefund> withTax(List<ItemizedRefund> refunds, OrderTax tax) {
    List<TaxedRefund> taxed = new ArrayList<>();
    for (ItemizedRefund each : refunds) {
      TaxBreakdown own = tax.refunds().get(each.id());
      if (own != null) { // null if the refund was granted after the tax was read
        taxed.add(
            new TaxedRefund(
                each.createdAt(),
                each.cancellation(),
                each.deducted().equals(each.amount()),
                !each.lines().isEmpty(),
                own));
      }
    }
    return taxed;
  }
}
