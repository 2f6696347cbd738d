package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.ledger.LedgerPersistence;
import io.orderingengine.internal.command.ledger.ProviderPayment;
import io.orderingengine.internal.command.ledger.ProviderRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Shipment;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The unit of work for one change to an existing order. Loads the aggregate, and converts the
 * result of an operation to a {@link Decision}. Call exactly one of the methods that return a
 * decision. Not thread-safe.
 */
public final class OrderUpdate {
  private final DecisionContext context;
  private final RefundTrackingMode tracking;
  private final LedgerPersistence ledgerRows;
  private final OrderAggregate order;
  private final OpenPaymentTracker openPayments;
  private final OrderWriter writer;
  private final PrefetchedOrder prefetched;
  private List<ProviderRefund> newCredits = List.of();
  private boolean isShopTracked;

  OrderUpdate(
      PrefetchedOrder prefetched,
      RefundTrackingMode tracking,
      OrderChangeOptions options,
      DecisionContext context) {
    this.context = context;
    this.tracking = tracking;
    this.prefetched = prefetched;
    OrderRows rows = prefetched.current(context);
    ledgerRows = prefetched.loadLedger(rows, context);
    order = new OrderAggregate(rows, ledgerRows.ledger(), prefetched, options, context);
    openPayments =
        new OpenPaymentTracker(
            order,
            prefetched.openPayments().stream()
                .map(row -> context.get(Table.OPEN_PAYMENTS, row.id()))
                .toList(),
            context);
    writer = new OrderWriter(context, order, options.reason());
    isShopTracked =
        prefetched.hasLedger() && context.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) != null;
  }

  public OrderAggregate order() {
    return order;
  }

  OpenPaymentTracker openPayments() {
    return openPayments;
  }

  WriteOffs writeOffs() {
    return prefetched.writeOffs();
  }

  public LedgerPersistence ledgerRows() {
    return ledgerRows;
  }

  public boolean isTracked() {
    return tracking.isAlwaysOn() || hidesToReturn();
  }

  /**
   * Returns whether the deprecated {@code toReturn()} amounts must be reported as zero. They are
   * hidden when the engine sends the refunds, so that the application does not send them a second
   * time.
   */
  public boolean hidesToReturn() {
    return tracking == RefundTrackingMode.FOR_HANDLER
        || (tracking == RefundTrackingMode.AS_STORED && isShopTracked);
  }

  /** Turns on refund tracking for the shop. */
  void startTracking() {
    if (!isShopTracked) {
      context.insert(Table.SETTINGS, RefundTrackingMode.setting(context.now()));
      isShopTracked = true;
    }
  }

  /**
   * Rejects the command if {@code rejection} is not null. Otherwise saves and returns the order.
   */
  public Decision<Order> decide(@Nullable Rejection rejection) {
    return rejection != null
        ? Decision.reject(rejection)
        : save(rows -> context.accept(result(rows), rows.order().id()));
  }

  /**
   * Rejects the command if {@code rejection} is not null. Otherwise saves the order and returns the
   * new refund.
   */
  Decision<Refund> decideRefund(@Nullable Rejection rejection) {
    if (rejection != null) {
      return Decision.reject(rejection);
    }
    long id = context.nextId();
    // The order's own total may subtract a refund that version 5 left pending after a chargeback.
    long shortfall = order.factsBefore().money().shortfallWith(order.ledger().held());
    return save(
        id,
        rows ->
            context.accept(
                OrderConverter.refund(
                    writer.insertRefund(id, shortfall),
                    rows.payment(),
                    ProviderPayment.sum(newCredits.stream()),
                    hidesToReturn()),
                id));
  }

  /**
   * Rejects the command if {@code rejection} is not null. Otherwise saves the order and returns the
   * new shipment.
   */
  Decision<Shipment> decideShipment(@Nullable Rejection rejection) {
    if (rejection != null) {
      return Decision.reject(rejection);
    }
    Shipment shipment = OrderConverter.shipments(order.changedShipment()).get(0);
    return save(rows -> context.accept(shipment, shipment.id()));
  }

  /** Saves the order and accepts the command with the given result. */
  public <T> Decision<T> accept(T result) {
    return save(rows -> context.accept(result, rows.order().id()));
  }

  /**
   * Rejects the command, but still saves the payment that was refused. Increments the order's
   * version only if the order or its payment events have changed.
   */
  public Decision<Order> rejectAndSave(Rejection rejection) {
    context.guard(Table.ORDERS, order.facts().rows().order());
    LedgerPersistence.Change change = settle();
    return writer.save(
        change == LedgerPersistence.Change.BOOKKEEPING ? LedgerPersistence.Change.NONE : change,
        rows -> context.rejectAndWrite(rejection));
  }

  /**
   * Saves the order as part of a batch command. The caller must have checked that the balance
   * change is possible.
   */
  void saveOrThrow() {
    if (save(rows -> new Decision.Accept<>(rows, 0, Changes.none()))
        instanceof Decision.Reject<?> reject) {
      throw new IllegalStateException(reject.reason().message());
    }
  }

  private <T> Decision<T> save(Function<OrderRows, Decision<T>> onSaved) {
    return save(null, onSaved);
  }

  private <T> Decision<T> save(@Nullable Long refundId, Function<OrderRows, Decision<T>> onSaved) {
    LedgerPersistence.Change change = settle();
    Rejection rejection = writer.saveCredits(newCredits, refundId);
    return rejection == null ? writer.save(change, onSaved) : Decision.reject(rejection);
  }

  private Order result(OrderRows saved) {
    boolean isCredited = !newCredits.isEmpty() || prefetched.credits().includeCancellation();
    return OrderConverter.order(
        new OrderFacts(saved, order.facts().units().exchanges(), order.ledger()),
        hidesToReturn() || isCredited);
  }

  private LedgerPersistence.Change settle() {
    ledgerRows.encode(); // first, so that payment events sort before the refunds they cause
    newCredits = new OrderSettlement(order, isTracked()).settle();
    openPayments.onOrderChanged(order.factsBefore());
    return ledgerRows.save();
  }
}
