package io.orderingengine.spring;

import io.orderingengine.jdbi.Schema;

/** The schema action to run at startup. */
enum SchemaAction {
  /** Creates the tables if there are none, and upgrades the tables of an older schema version. */
  MIGRATE,
  /** An alias of {@link #MIGRATE}, kept so that existing configurations still work. */
  CREATE,
  /** Fails startup if the tables are missing or differ from the required definitions. */
  VALIDATE,
  /** Does nothing: the application manages the tables. */
  NONE;

  void run(Schema schema) {
    switch (this) {
      case MIGRATE, CREATE -> schema.migrate();
      case VALIDATE -> schema.validate();
      case NONE -> {}
    }
  }

  boolean createsTables() {
    return this == MIGRATE || this == CREATE;
  }
}
