package io.orderingengine.spi;

/** A row that records a fact about one order; see {@link StoreQueries#ofOrders}. */
public interface OrderFactRow extends Row {
  /** Returns the id of the order. */
  long orderId();
}
