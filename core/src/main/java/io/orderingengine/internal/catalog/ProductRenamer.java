package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.internal.engine.execution.CommandCall;
import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.MonitoredCall;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Outcome;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Changes a product's name or brand. If an option is added concurrently, it might copy the old
 * name, so the change is then applied a second time. Options that are added later get the new name.
 * Thread-safe.
 */
final class ProductRenamer {
  private final CommandGateway gateway;

  ProductRenamer(CommandGateway gateway) {
    this.gateway = gateway;
  }

  /** Sets the values that are not null. */
  Outcome<Product> rename(ProductId id, @Nullable String name, @Nullable String brand) {
    return gateway.run(RenameProduct.KIND, call -> rename(call, id, name, brand));
  }

  private Outcome<Product> rename(
      MonitoredCall call, ProductId id, @Nullable String name, @Nullable String brand) {
    Deadline deadline = gateway.reader().deadline();
    Function<StoreQueries, Optional<ProductRows>> product =
        queries -> Optional.ofNullable(queries.product(id.value()));
    ProductRows known = gateway.reader().read(product, deadline).orElse(null);
    if (known == null) {
      return Outcome.rejected(new ProductNotFound(id));
    }
    Outcome<Product> renamed =
        call.run(new CommandCall<>(new RenameProduct(known, name, brand)), deadline);
    if (renamed.orElseThrow().options().size() == known.options().size()) {
      return renamed;
    }
    ProductRows complete = gateway.reader().readLatest(product, deadline).orElseThrow();
    return call.run(new CommandCall<>(new RenameProduct(complete, name, brand)), deadline);
  }
}
