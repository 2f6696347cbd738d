package io.orderingengine.internal.engine.execution;

import io.orderingengine.internal.sales.SalesRecorder;
import io.orderingengine.spi.SettingRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The features of a shop after some of its switches. A switch is a {@link SettingRow} whose name is
 * a feature and "on" or "off".
 *
 * @param nextId the id that the next switch gets
 * @param sold adds the sales counts to each commit; null if best sellers are off
 */
record SwitchState(long nextId, boolean events, @Nullable SalesRecorder sold) {
  static final SwitchState INITIAL = new SwitchState(SettingRow.FIRST_SWITCH, false, null);

  boolean isOn(ShopFeature feature) {
    return feature == ShopFeature.EVENTS ? events : sold != null;
  }

  SettingRow next(ShopFeature feature, boolean isOn, Instant now) {
    return new SettingRow(nextId, feature.switchName(isOn), now);
  }

  /** Skips a switch that only a newer version knows. */
  SwitchState after(SettingRow row) {
    var skipped = new SwitchState(row.id() + 1, events, sold);
    for (ShopFeature feature : ShopFeature.values()) {
      boolean isOn = row.name().equals(feature.switchName(true));
      if (isOn || row.name().equals(feature.switchName(false))) {
        return skipped.with(feature, isOn, row.createdAt());
      }
    }
    return skipped;
  }

  private SwitchState with(ShopFeature feature, boolean isOn, Instant since) {
    return feature == ShopFeature.EVENTS
        ? new SwitchState(nextId, isOn, sold)
        : new SwitchState(nextId, events, isOn ? new SalesRecorder(since) : null);
  }
}
