package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.internal.engine.gateway.FilteredPage;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.ProductSearchRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds and searches products, each with its options. Thread-safe. */
final class ProductReader {
  private final QueryGateway reader;

  ProductReader(QueryGateway reader) {
    this.reader = reader;
  }

  Optional<Product> find(ProductId id) {
    return reader.find(queries -> queries.product(id.value()), CatalogConverter::product);
  }

  List<Product> searchByExternalId(String text) {
    return reader
        .searchByExternalId(Table.PRODUCTS, text)
        .flatMap(row -> find(ProductId.of(row.id())).stream())
        .toList();
  }

  Optional<Product> findByExternalId(String externalId) {
    Optional<ProductRow> row = reader.findByExternalId(Table.PRODUCTS, externalId, found -> found);
    // The external id can change between the two queries.
    return row.flatMap(found -> find(ProductId.of(found.id())))
        .filter(product -> Objects.equals(product.externalId(), row.orElseThrow().externalId()));
  }

  /** Returns the matches, or nothing if the store has no product search. */
  Optional<ProductPage> search(ProductQuery query) {
    return reader.find(queries -> queries.searchProducts(query), rows -> productPage(query, rows));
  }

  private static ProductPage productPage(ProductQuery query, ProductSearchRows rows) {
    List<ProductMatch> matches =
        rows.page().stream()
            .flatMap(product -> query.match(CatalogConverter.product(product)).stream())
            .toList();
    return new ProductPage(matches, query.pageNumber(), query.pageSize(), rows.total());
  }

  Page<Product> page(PageRequest request) {
    return reader.page(
        request,
        ProductReader::listed,
        rows -> QueryGateway.position(rows.product()),
        CatalogConverter::product);
  }

  private static List<ProductRows> listed(StoreQueries queries, Keyset keyset) {
    return FilteredPage.fill(
        keyset,
        queries::products,
        ProductRows::product,
        found -> found.stream().filter(rows -> rows.product().id() != ProductId.TOP_UP.value()));
  }
}
