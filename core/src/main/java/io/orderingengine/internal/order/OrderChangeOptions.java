package io.orderingengine.internal.order;

import io.orderingengine.support.Require;
import org.jspecify.annotations.Nullable;

/**
 * The modifiers, such as {@code ifVersion} and {@code withReason}, that apply to an order command.
 *
 * @param version the version that the order must have, or null for any version
 * @param reason the caller's explanation of the change, or null
 * @param restocks whether a cancellation puts the units back into stock
 * @param isDryRun whether the command only decides, and stores nothing
 * @param asCredit whether a refund or a cancellation credits provider money to the balance
 * @param isByCustomer whether the order's own user gives the command, and not the shop
 */
public record OrderChangeOptions(
    @Nullable Long version,
    @Nullable String reason,
    boolean restocks,
    boolean isDryRun,
    boolean asCredit,
    boolean isByCustomer) {
  public static final OrderChangeOptions NONE =
      new OrderChangeOptions(null, null, true, false, false, false);

  public OrderChangeOptions ifVersion(long required) {
    return new OrderChangeOptions(
        Require.positive("version", required), reason, restocks, isDryRun, asCredit, isByCustomer);
  }

  public OrderChangeOptions withReason(String text) {
    return new OrderChangeOptions(
        version,
        Require.text("reason", text, Require.TEXT),
        restocks,
        isDryRun,
        asCredit,
        isByCustomer);
  }

  /**
   * Throws if {@code ifVersion} or {@code dryRun} was set. Used by calls that do not change exactly
   * one existing order.
   */
  public void requireUnconditional(String call) {
    if (version != null || isDryRun) {
      throw new IllegalStateException(
          call
              + " does not change one existing order: call it without "
              + (isDryRun ? "dryRun" : "ifVersion"));
    }
  }

  public OrderChangeOptions withoutRestocking() {
    return new OrderChangeOptions(version, reason, false, isDryRun, asCredit, isByCustomer);
  }

  public OrderChangeOptions dryRun() {
    return new OrderChangeOptions(version, reason, restocks, true, asCredit, isByCustomer);
  }

  public OrderChangeOptions asStoreCredit() {
    return new OrderChangeOptions(version, reason, restocks, isDryRun, true, isByCustomer);
  }

  public OrderChangeOptions byCustomer() {
    return new OrderChangeOptions(version, reason, restocks, isDryRun, asCredit, true);
  }
}
