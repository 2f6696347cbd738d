package io.orderingengine.internal.order;

import io.orderingengine.bulk.BulkCommand;
import io.orderingengine.bulk.BulkShipping;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.gateway.BulkItem;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Shipment;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the orders of a bulk job's parcels, and reads their waiting units once. Thread-safe.
 *
 * <p>A parcel with ready units changes no other order's waiting units. A parcel that takes waiting
 * units from the shelf does, so it never shares a batch with a parcel that checks the same option.
 */
public record ParcelLines(OrderGateway calls) implements BulkShipping {

  /** One item, with the view that has its version and its reason. */
  private record Line(OrderGateway calls, OrderId orderId, NewShipment shipment, String key) {
    boolean mustBeReady() {
      return Boolean.TRUE.equals(shipment.mustBeReady());
    }
  }

  @Override
  public BulkCommand<Shipment> ship(OrderId orderId, NewShipment shipment, String key) {
    var line =
        new Line(
            calls,
            Require.present("orderId", orderId),
            Require.present("shipment", shipment),
            Require.key(key));
    return new BulkItem<Line, Shipment>(ParcelLines::commands, line);
  }

  @Override
  public BulkShipping ifVersion(long version) {
    return new ParcelLines(calls.with(calls.options().ifVersion(version)));
  }

  @Override
  public BulkShipping withReason(String reason) {
    return new ParcelLines(calls.with(calls.options().withReason(reason)));
  }

  private static List<Command<Shipment>> commands(List<Line> offered, StoreQueries queries) {
    List<Line> lines = OrderBatches.first(offered, line -> line.orderId.value(), queries);
    RowIds ids = RowIds.of(lines, line -> line.orderId.value());
    Map<Long, LoadedOrder> orders =
        OrderLoader.load(ids, OrderOperation.ship(lines.get(0).shipment).selection(), queries)
            .stream()
            .collect(Collectors.toMap(LoadedOrder::id, order -> order));
    Map<Long, Map<Long, Long>> waiting =
        lines.stream().anyMatch(Line::mustBeReady)
            ? WaitingUnitReader.read(ids, queries)
            : Map.of();

    List<Command<Shipment>> commands = new ArrayList<>();
    Set<Long> checked = new HashSet<>();
    Set<Long> shifted = new HashSet<>();
    for (Line line : lines) {
      LoadedOrder order = orders.get(line.orderId.value());
      Map<Long, Long> own = waiting.getOrDefault(line.orderId.value(), Map.of());
      Set<Long> options = order == null ? Set.of() : relevantOptions(line, order, own);
      if (!Collections.disjoint(line.mustBeReady() ? shifted : checked, options)) {
        break;
      }
      (line.mustBeReady() ? checked : shifted).addAll(options);
      OrderOperation<Shipment> operation =
          OrderOperation.ship(
              line.shipment, update -> isAsRead(order, update) ? own : update.waitingUnits());
      commands.add(line.calls.command(line.orderId, order, operation, line.key));
    }
    return commands;
  }

  /**
   * Returns the options whose waiting units a parcel checks, or may change. A parcel that has left
   * drops a pending edit, which frees that edit's units.
   */
  private static Set<Long> relevantOptions(Line line, LoadedOrder order, Map<Long, Long> waiting) {
    return line.mustBeReady() || order.row().editAmount() != null
        ? order.rows().items().stream()
            .map(OrderItemRow::productDetailId)
            .collect(Collectors.toSet())
        : waiting.keySet();
  }

  private static boolean isAsRead(@Nullable LoadedOrder order, OrderUpdate update) {
    return order != null && order.row().version() == update.writer().rows().order().version();
  }
}
