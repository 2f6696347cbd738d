package io.orderingengine.jdbi.pool;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** A shop with one customer, product and order, and each kind of read that can be shared. */
final class Storefront implements AutoCloseable {
  final OrderingEngine engine;
  final Product product;
  final Checkout cart;
  final Map<String, Supplier<Object>> reads = new LinkedHashMap<>();

  Storefront(OrderingStore store) {
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .commandTimeout(Duration.ofMinutes(1))
            .build();
    UserId user =
        engine.users().register(NewUser.named("Ada").externalId("ada")).orElseThrow().id();
    product = engine.catalog().add(NewProduct.named("Mug", Money.of(10), 1_000_000)).orElseThrow();
    cart = Checkout.by(user).item(product.onlyOption().id(), 1);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    reads.put("product", () -> engine.catalog().find(product.id()));
    reads.put("row by id", () -> engine.users().find(user));
    reads.put("row by key", () -> engine.users().findByExternalId("ada"));
    reads.put("quote", () -> engine.orders().quotePlace(cart));
    reads.put("order", () -> engine.orders().find(order));
    reads.put("details", () -> engine.orders().details(order));
    reads.put("product search", () -> engine.catalog().search(ProductQuery.all()));
    reads.put("user search", () -> engine.users().search("Ada", 5));
  }

  /** Opens a pool with the default settings. */
  static HikariDataSource pool(DataSource connections) {
    var pool = new HikariDataSource();
    pool.setDataSource(connections);
    pool.setMaximumPoolSize(10);
    return pool;
  }

  /** Starts each call on a thread of its own. */
  static <T> List<FutureTask<T>> start(int callers, Callable<T> call) {
    List<FutureTask<T>> calls =
        Stream.generate(() -> new FutureTask<>(call)).limit(callers).toList();
    calls.forEach(each -> new Thread(each).start());
    return calls;
  }

  @Override
  public void close() {
    engine.close();
  }
}
