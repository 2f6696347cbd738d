package io.orderingengine.jdbi.upgrade;

/**
 * An earlier release that can run alongside this version in a rolling upgrade. Each constant
 * specifies the {@code CardShopDriver} implementation that uses the release's payment API.
 */
enum CompatibleRelease {
  VERSION_5("435f855", 5, RepaymentsApiShopDriver.class),
  VERSION_6("2702c31a", 6, PaymentsApiShopDriver.class),
  VERSION_7("2fc7db74", 7, PaymentsApiShopDriver.class),
  VERSION_8("e1675ddb", 8, PaymentsApiShopDriver.class),
  LATER_VERSION_8("f8a99715", 8, PaymentsApiShopDriver.class);

  /**
   * The release's Git commit, which is also the name of the folder that holds its jars. See {@link
   * ReleasedJarsClassLoader}.
   */
  final String commit;

  final int schemaVersion;
  final Class<? extends CardShopDriver> program;

  CompatibleRelease(String commit, int schemaVersion, Class<? extends CardShopDriver> program) {
    this.commit = commit;
    this.schemaVersion = schemaVersion;
    this.program = program;
  }

  /** Returns whether the release shows a refund from the provider's dashboard as an amount due. */
  boolean showsDashboardRefundAsDue() {
    return schemaVersion < 7;
  }
}
