/** An application that uses the engine on the module path. */
module com.example.host {
  requires io.orderingengine.core;
  requires io.orderingengine.memory;
  requires io.orderingengine.jdbi;
  requires io.orderingengine.imports;
  requires com.h2database;
  requires java.naming;
}
