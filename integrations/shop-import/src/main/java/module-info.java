/** Imports the data of an existing shop into any store. */
module io.orderingengine.imports {
  requires transitive io.orderingengine.core;
  requires static transitive org.jspecify;
  requires transitive java.sql;
  requires org.jdbi.v3.core;

  exports io.orderingengine.jdbi.imports;
}
