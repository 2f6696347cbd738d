/** Provides a store for relational databases, built on JDBI. */
@SuppressWarnings("requires-transitive-automatic") // JdbiStoreBuilder.joining takes a Jdbi
module io.orderingengine.jdbi {
  requires transitive io.orderingengine.core;
  requires static transitive org.jspecify;
  requires transitive java.sql;
  requires transitive org.jdbi.v3.core;
  requires io.leangen.geantyref;
  requires org.slf4j;

  exports io.orderingengine.jdbi;
}
