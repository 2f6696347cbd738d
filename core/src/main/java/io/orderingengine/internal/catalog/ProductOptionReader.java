package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds options by id or external id. Several options take one read, and keep the caller's order.
 * Thread-safe.
 */
final class ProductOptionReader {
  private final QueryGateway reader;

  ProductOptionReader(QueryGateway reader) {
    this.reader = reader;
  }

  Optional<ProductOption> find(ProductOptionId id) {
    return reader.find(
        queries -> queries.find(Table.PRODUCT_OPTIONS, id.value()),
        CatalogConverter::productOption);
  }

  Map<ProductOptionId, ProductOption> findAll(Collection<ProductOptionId> ids) {
    RowIds wanted = RowIds.of(ids, id -> Require.present("ids", id).value());
    Map<ProductOptionId, ProductOption> found = new LinkedHashMap<>();
    Map<Long, ProductOptionRow> rows =
        reader.read(queries -> queries.find(Table.PRODUCT_OPTIONS, wanted)).stream()
            .collect(Collectors.toMap(ProductOptionRow::id, Function.identity()));
    for (ProductOptionId id : ids) {
      ProductOptionRow row = rows.get(id.value());
      if (row != null) {
        found.put(id, CatalogConverter.productOption(row));
      }
    }
    return Collections.unmodifiableMap(found);
  }

  List<ProductOption> searchByExternalId(String text) {
    return reader
        .searchByExternalId(Table.PRODUCT_OPTIONS, text)
        .map(CatalogConverter::productOption)
        .toList();
  }

  Optional<ProductOption> findByExternalId(String externalId) {
    return reader.findByExternalId(
        Table.PRODUCT_OPTIONS, externalId, CatalogConverter::productOption);
  }

  Map<String, ProductOption> findAllByExternalId(Collection<String> externalIds) {
    Map<String, UniqueKey<ProductOptionRow>> keys = new LinkedHashMap<>();
    for (String id : externalIds) {
      if (Require.canMatch("externalIds", id)) {
        keys.put(id, Table.PRODUCT_OPTIONS.key(id));
      }
    }
    if (keys.isEmpty()) {
      return Map.of();
    }
    RowKeys.Builder wanted = RowKeys.builder();
    keys.values().forEach(wanted::row);
    Rows rows = reader.readRows(wanted.build());
    Map<String, ProductOption> found = new LinkedHashMap<>();
    keys.forEach(
        (id, key) ->
            Optional.ofNullable(rows.find(key))
                .ifPresent(row -> found.put(id, CatalogConverter.productOption(row))));
    return Collections.unmodifiableMap(found);
  }
}
