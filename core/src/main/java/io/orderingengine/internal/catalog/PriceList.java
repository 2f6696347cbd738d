package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.SkuNotFound;
import io.orderingengine.internal.engine.command.BatchLookup;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.gateway.BulkItem;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.InvalidItem;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the items of one bulk job that changes prices, and looks up their SKUs. Thread-safe. */
public final class PriceList {
  private final ProductOptionReader options;
  private final BatchLookup<Line, ProductOption> lookup = this::commands;
  private final Map<ProductOptionId, Money> firstPrices = new ConcurrentHashMap<>();

  /** A new price of the option with either the id or the SKU. */
  private record Line(@Nullable ProductOptionId id, @Nullable String sku, Money price) {}

  public PriceList(QueryGateway reader) {
    options = new ProductOptionReader(reader);
  }

  public BulkItem<?, ProductOption> byId(ProductOptionId id, Money price) {
    return new BulkItem<>(lookup, new Line(id, null, price));
  }

  public BulkItem<?, ProductOption> bySku(String sku, Money price) {
    return new BulkItem<>(lookup, new Line(null, sku, price));
  }

  private List<Command<ProductOption>> commands(List<Line> lines, StoreQueries unused) {
    Map<String, ProductOption> bySku =
        options.findAllByExternalId(
            lines.stream().flatMap(line -> Stream.ofNullable(line.sku)).toList());
    return lines.stream().map(line -> command(line, bySku)).toList();
  }

  private Command<ProductOption> command(Line line, Map<String, ProductOption> bySku) {
    if (line.id != null) {
      return change(line.id, line);
    }
    String sku = Objects.requireNonNull(line.sku);
    ProductOption option = bySku.get(sku);
    return option == null
        ? new RejectedLine<>(ChangePrice.KIND, new SkuNotFound(sku))
        : change(option.id(), line);
  }

  private Command<ProductOption> change(ProductOptionId id, Line line) {
    Money first = firstPrices.computeIfAbsent(id, none -> line.price);
    if (first.equals(line.price)) {
      return new ChangePrice(id, line.price, /* expected= */ null);
    }
    String problem =
        "%s is listed twice: its price stays %s, and does not become %s"
            .formatted(
                line.sku == null ? "option " + id : Truncate.value(line.sku), first, line.price);
    return new RejectedLine<>(ChangePrice.KIND, new InvalidItem(problem));
  }
}
