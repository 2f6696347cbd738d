package io.orderingengine.spring;

import io.orderingengine.jdbi.Schema;

/** What to do with the tables when the application starts. */
enum SchemaAction {
  /** Creates the tables if there are none, and upgrades older ones. */
  MIGRATE,
  /** Does the same as {@link #MIGRATE}, for existing configurations. */
  CREATE,
  /** Refuses to start if anything is missing or different. */
  VALIDATE,
  /** Leaves the tables to the application. */
  NONE;

  void run(Schema schema) {
    switch (this) {
      case MIGRATE, CREATE -> schema.migrate();
      case VALIDATE -> schema.validate();
      case NONE -> {}
    }
  }
}
