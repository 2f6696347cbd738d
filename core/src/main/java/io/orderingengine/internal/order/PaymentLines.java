package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.BatchLookup;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.gateway.BulkItem;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.Transfers.Spellings;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Looks up the orders and the references of a bulk job's payments. Thread-safe. */
public final class PaymentLines {
  private final OrderGateway calls;
  private final BatchLookup<Line, Order> lookup = this::commands;

  /**
   * One item.
   *
   * @param references the reference of a transfer, or nothing
   * @param operation takes the stored spellings of all the references
   */
  private record Line(
      OrderId orderId,
      List<String> references,
      Function<Spellings, OrderOperation<Order>> operation) {}

  public PaymentLines(OrderGateway calls) {
    this.calls = calls;
  }

  public BulkItem<?, Order> event(OrderId orderId, PaymentEvent event) {
    OrderOperation<Order> operation = PaymentOperations.record(Require.present("event", event));
    return item(orderId, List.of(), stored -> operation);
  }

  public BulkItem<?, Order> transfer(OrderId orderId, String reference, Money amount) {
    TransferOperations.requireValid(reference, amount);
    return item(
        orderId,
        List.of(reference),
        stored -> TransferOperations.record(stored.of(reference), amount));
  }

  private BulkItem<?, Order> item(
      OrderId orderId,
      List<String> references,
      Function<Spellings, OrderOperation<Order>> operation) {
    return new BulkItem<>(
        lookup, new Line(Require.present("orderId", orderId), references, operation));
  }

  private List<Command<Order>> commands(List<Line> offered, StoreQueries queries) {
    List<Line> lines = OrderBatches.first(offered, line -> line.orderId.value(), queries);
    var stored =
        Spellings.read(lines.stream().flatMap(line -> line.references.stream()).toList(), queries);
    RowIds ids = RowIds.of(lines, line -> line.orderId.value());
    OrderSelection parts = lines.get(0).operation.apply(stored).selection();
    Map<Long, LoadedOrder> orders =
        OrderLoader.load(ids, parts, queries).stream()
            .collect(Collectors.toMap(LoadedOrder::id, order -> order));
    return lines.stream()
        .map(
            line ->
                calls.command(
                    line.orderId,
                    orders.get(line.orderId.value()),
                    line.operation.apply(stored),
                    null))
        .toList();
  }
}
