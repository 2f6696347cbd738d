/**
 * The ordering engine: its API, its rules, and the SPI of its stores.
 *
 * <p>Start with {@code io.orderingengine.OrderingEngine}.
 */
@SuppressWarnings("module") // the modules that it names are built after this one
module io.orderingengine.core {
  requires jdk.jfr;
  requires static transitive org.jspecify;

  exports io.orderingengine;
  exports io.orderingengine.audit;
  exports io.orderingengine.balance;
  exports io.orderingengine.bulk;
  exports io.orderingengine.catalog;
  exports io.orderingengine.support to
      io.orderingengine.imports,
      io.orderingengine.jdbi,
      io.orderingengine.memory,
      io.orderingengine.spring,
      io.orderingengine.spring.console,
      io.orderingengine.stripe;
  exports io.orderingengine.coupon;
  exports io.orderingengine.event;
  exports io.orderingengine.exception;
  exports io.orderingengine.monitoring;
  exports io.orderingengine.order;
  exports io.orderingengine.payment;
  exports io.orderingengine.report;
  exports io.orderingengine.spi;
  exports io.orderingengine.user;
  exports io.orderingengine.value;
}
