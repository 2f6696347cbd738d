package io.orderingengine.internal.engine.execution;

/** A feature that a shop switches on or off for all its processes. */
public enum ShopFeature {
  EVENTS("events", "events"),
  BEST_SELLERS("best sellers", "bestSellers");

  private final String storedName;
  private final String builderMethod;

  ShopFeature(String storedName, String builderMethod) {
    this.storedName = storedName;
    this.builderMethod = builderMethod;
  }

  String switchName(boolean isOn) {
    return storedName + (isOn ? " on" : " off");
  }

  /** Returns the exception for a call that needs the feature. */
  public IllegalStateException isOff() {
    return new IllegalStateException(
        "%s are off: build the engine with %s(true)".formatted(storedName, builderMethod));
  }
}
