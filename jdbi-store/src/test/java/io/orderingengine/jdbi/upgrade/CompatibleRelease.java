package io.orderingengine.jdbi.upgrade;

/** A release whose processes can run beside this version, with the program that it documented. */
enum CompatibleRelease {
  VERSION_5("435f855", 5, RepaymentsApiShopDriver.class),
  VERSION_6("2702c31a", 6, PaymentsApiShopDriver.class);

  /** The folder of its jars: see {@link ReleasedJarsClassLoader}. */
  final String commit;

  final int schemaVersion;
  final Class<? extends CardShopDriver> program;

  CompatibleRelease(String commit, int schemaVersion, Class<? extends CardShopDriver> program) {
    this.commit = commit;
    this.schemaVersion = schemaVersion;
    this.program = program;
  }
}
