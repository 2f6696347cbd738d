package io.orderingengine.spring.console.internal.report;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.report.ProductSales;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Exports each option's sales, the fees and the unallocated money, which add up to the totals. */
public record ProductSalesExport(OrderingEngine engine, ReportPeriod period, PageContext context) {
  public static final String FILE = "product-sales.csv";

  private static final List<Message> LABELS =
      List.of(
          Message.TYPE,
          Message.PRODUCT_ID,
          Message.PRODUCT,
          Message.OPTION_ID,
          Message.OPTION,
          Message.SKU_LABEL);

  CsvFile file() {
    ProductSales sales =
        engine.reports().salesByProduct(period.first(), period.last(), context.zone());
    var columns = new SalesColumns(engine.reports().hasTaxRates());
    Map<ProductOptionId, Product> products =
        new BatchReads(engine).productsOf(List.copyOf(sales.options().keySet()));
    List<List<@Nullable Object>> rows = new ArrayList<>();
    sales
        .options()
        .forEach((id, figures) -> rows.add(columns.row(labels(id, products.get(id)), figures)));
    rows.add(columns.row(labels(Message.FEES), sales.fees()));
    rows.add(columns.row(labels(Message.UNALLOCATED), sales.unallocated()));
    return new CsvFile(
        "product-sales-" + period.first() + "-" + period.last() + ".csv",
        columns.titles(LABELS).stream().map(context::label).toList(),
        rows.stream());
  }

  private static List<@Nullable Object> labels(Message type) {
    return Arrays.asList(type, null, null, null, null, null);
  }

  private static List<@Nullable Object> labels(ProductOptionId id, @Nullable Product product) {
    if (product == null) {
      return Arrays.asList(Message.ITEM, null, null, id.value(), null, null);
    }
    ProductOption option =
        product.options().stream().filter(each -> each.id().equals(id)).findAny().orElseThrow();
    return Arrays.asList(
        Message.ITEM,
        product.id().value(),
        Names.of(product),
        id.value(),
        option.value(),
        option.externalId());
  }
}
