package io.orderingengine.internal.command.order;

import io.orderingengine.check.Require;
import org.jspecify.annotations.Nullable;

/**
 * The modifiers, such as {@code ifVersion} and {@code withReason}, that apply to an order command.
 *
 * @param version the version that the order must have, or null for any version
 * @param reason the reason to store with the change, or null
 * @param restocks whether a cancellation puts the units back into stock
 */
public record ChangeOptions(@Nullable Long version, @Nullable String reason, boolean restocks) {
  public static final ChangeOptions NONE = new ChangeOptions(null, null, true);

  public ChangeOptions ifVersion(long required) {
    return new ChangeOptions(Require.positive("version", required), reason, restocks);
  }

  public ChangeOptions withReason(String text) {
    return new ChangeOptions(version, Require.text("reason", text, Require.TEXT), restocks);
  }

  /**
   * Throws if {@code ifVersion} was set. Used by calls that do not change exactly one existing
   * order.
   */
  public void requireNoVersion(String call) {
    if (version != null) {
      throw new IllegalStateException(
          call + " does not change one existing order: call it without ifVersion");
    }
  }

  public ChangeOptions withoutRestocking() {
    return new ChangeOptions(version, reason, false);
  }
}
