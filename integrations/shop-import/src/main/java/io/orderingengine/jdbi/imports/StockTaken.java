package io.orderingengine.jdbi.imports;

/** When an existing shop subtracts an order's units from its stock. */
public enum StockTaken {
  /** When the order is placed, as in the engine. The stock is copied as it is. */
  AT_ORDER,
  /** When the order is paid. The import subtracts the units of unpaid orders. */
  AT_PAYMENT,
  /** When the order is shipped. The import subtracts the units of unshipped orders. */
  AT_SHIPMENT
}
