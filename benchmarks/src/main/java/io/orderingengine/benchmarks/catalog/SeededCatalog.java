package io.orderingengine.benchmarks.catalog;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Table;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;

/**
 * A database of products with three options each, and both implementations on it. Every tenth
 * product is a mug, and every seventh option is off sale. Stays open until the JVM exits.
 */
record SeededCatalog(Catalog engine, JdbcCatalog jdbc) {
  private static final List<String> KINDS =
      List.of("Mug", "Plate", "Bowl", "Shirt", "Lamp", "Chair", "Towel", "Vase", "Clock", "Rug");
  private static final List<String> COLOURS = List.of("Red", "Green", "Blue");
  private static final int PRODUCTS_PER_COMMIT = 1_000;
  private static final Instant TIME = Instant.parse("2025-01-01T00:00:00Z");

  static SeededCatalog open(StoreKind kind, int products) throws IOException, SQLException {
    String url = DatabaseServer.start(kind, BenchmarkSettings.read()).url();
    boolean isPostgreSql = url.startsWith("jdbc:postgresql:");
    DataSource plain = new HikariDataSource(config(url));
    try (Connection connection = plain.getConnection();
        Statement statement = connection.createStatement()) {
      DatabaseServer.dropTables(statement);
    }
    Schema.in(plain).migrate();
    OrderingStore store = JdbiStore.of(new HikariDataSource(config(url))).build();
    seed(store, products);
    try (Connection connection = plain.getConnection();
        Statement statement = connection.createStatement()) {
      String analyze = isPostgreSql ? "VACUUM (ANALYZE) " : "ANALYZE TABLE ";
      statement.execute(analyze + "ordering_product, ordering_product_details");
    }
    Catalog engine = OrderingEngine.builder().manualMaintenance().store(store).build().catalog();
    return new SeededCatalog(engine, new JdbcCatalog(plain, isPostgreSql));
  }

  private static HikariConfig config(String url) {
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(BenchmarkSettings.read().pool());
    return config;
  }

  private static void seed(OrderingStore store, int products) {
    for (int first = 1; first <= products; first += PRODUCTS_PER_COMMIT) {
      Changes.Builder changes = Changes.builder();
      for (int id = first; id < first + PRODUCTS_PER_COMMIT && id <= products; id++) {
        addProduct(changes, id);
      }
      store.commit(changes.build());
    }
  }

  private static void addProduct(Changes.Builder changes, int id) {
    String name = "Classic " + KINDS.get(id % KINDS.size()) + " No. " + id;
    Instant time = TIME.plusSeconds(id);
    var product = new ProductRow(id, "Brand " + id % 53, name, null, time, time);
    changes.insert(Table.PRODUCTS, product);
    for (int i = 0; i < COLOURS.size(); i++) {
      long option = (long) id * COLOURS.size() + i;
      String colour = COLOURS.get(i);
      changes.insert(
          Table.PRODUCT_OPTIONS,
          new ProductOptionRow(
              option,
              id,
              colour,
              100 + option * 7_919 % 9_901,
              option % 50,
              option % 7 != 0,
              "SKU-" + option,
              time,
              time,
              product.itemName(colour),
              null,
              null,
              null,
              null,
              null));
    }
  }
}
