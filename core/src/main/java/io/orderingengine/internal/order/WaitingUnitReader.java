package io.orderingengine.internal.order;

import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.WaitingUnits;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the units of orders that wait for stock. */
final class WaitingUnitReader {

  private WaitingUnitReader() {}

  /** Returns the waiting units by order id and option id. */
  static Map<Long, Map<Long, Long>> read(RowIds orders, StoreQueries queries) {
    return queries.mayHaveWaitingUnits()
        ? OrderBatches.of(orders, queries).stream()
            .flatMap(batch -> queries.waitingUnits(batch).stream())
            .collect(
                Collectors.groupingBy(
                    WaitingUnits::orderId,
                    Collectors.toMap(WaitingUnits::optionId, WaitingUnits::units, Long::sum)))
        : Map.of();
  }
}
