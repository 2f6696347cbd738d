package io.orderingengine.internal.order.mapper;

import org.jspecify.annotations.Nullable;

/** Converts between amounts and the columns that store zero as null. */
public final class NullableAmounts {
  private NullableAmounts() {}

  static long zeroIfNull(@Nullable Long amount) {
    return amount == null ? 0 : amount;
  }

  public static @Nullable Long nullIfZero(long amount) {
    return amount == 0 ? null : amount;
  }
}
