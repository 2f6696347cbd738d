package io.orderingengine.upgrade;

/**
 * An earlier release that can run alongside this version in a rolling upgrade. Each constant
 * specifies the {@code CardShopDriver} implementation that uses the release's payment API.
 */
enum CompatibleRelease {
  VERSION_5("v5", 5, RepaymentsApiShopDriver.class),
  VERSION_6("v6", 6, PaymentsApiShopDriver.class),
  VERSION_7("v7", 7, PaymentsApiShopDriver.class),
  EARLY_VERSION_8("v8-early", 8, PaymentsApiShopDriver.class),
  VERSION_8("v8", 8, PaymentsApiShopDriver.class),
  VERSION_9("v9", 9, PaymentsApiShopDriver.class),
  VERSION_10("v10", 10, PaymentsApiShopDriver.class),
  VERSION_11("v11", 11, PaymentsApiShopDriver.class),
  VERSION_12("v12", 12, PaymentsApiShopDriver.class),
  VERSION_13("v13", 13, PaymentsApiShopDriver.class),
  VERSION_14("v14", 14, PaymentsApiShopDriver.class);

  /** The folder in {@code released} that holds the jars. */
  final String folder;

  final int schemaVersion;
  final Class<? extends CardShopDriver> program;

  CompatibleRelease(String folder, int schemaVersion, Class<? extends CardShopDriver> program) {
    this.folder = folder;
    this.schemaVersion = schemaVersion;
    this.program = program;
  }

  /** Returns whether the release shows a refund from the provider's dashboard as an amount due. */
  boolean showsDashboardRefundAsDue() {
    return schemaVersion < 7;
  }
}
