package io.orderingengine.internal.order.model;

/** The reason why an order counts as paid. */
public enum PaidBy {
  /** A payment or a waiver. This value also stands for an order that is not paid. */
  CUSTOMER,

  /** Units of an invoice came back, and their value was deducted from the amount due. */
  RETURNS
}
