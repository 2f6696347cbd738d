package io.orderingengine.benchmarks.shop;

/** The distribution of SKUs in the carts. */
public enum Workload {
  /** Each cart has three random SKUs. */
  UNIFORM,

  /** Each cart has two random SKUs and one hot SKU that all carts share. */
  HOT
}
