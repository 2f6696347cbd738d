package io.orderingengine.jdbi.upgrade;

/** A release whose processes can run beside this version, with the program that it documented. */
enum Release {
  VERSION_5("435f855", 5, RepaymentsShop.class),
  VERSION_6("2702c31a", 6, PaymentsShop.class);

  /** The folder of its jars: see {@link OlderClasses}. */
  final String commit;

  final int schemaVersion;
  final Class<? extends CardShop> program;

  Release(String commit, int schemaVersion, Class<? extends CardShop> program) {
    this.commit = commit;
    this.schemaVersion = schemaVersion;
    this.program = program;
  }
}
