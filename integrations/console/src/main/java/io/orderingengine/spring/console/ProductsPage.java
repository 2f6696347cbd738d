package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the products by name. */
record ProductsPage(OrderingEngine engine, PageReadLimiter reads) implements ConsolePage {
  private static final List<Message> COLUMNS =
      List.of(Message.PRODUCT, Message.STATUS, Message.PRICE, Message.OPTIONS, Message.STOCK);

  @Override
  public Html content(PageContext context) {
    var list = new NameSortedList<Product>("products", engine.catalog()::page, EntityDetails::name);
    return reads.read(
        () -> list.html(context, Message.PRODUCTS, COLUMNS, product -> row(product, context)),
        PageReadLimiter.SCAN_TIMEOUT,
        context);
  }

  private static List<@Nullable Object> row(Product product, PageContext context) {
    List<ProductOption> options = product.options();
    return Arrays.asList(
        LocalizedHtml.link(product),
        status(options.stream().filter(ProductOption::forSale).toList(), context),
        prices(options.stream().map(ProductOption::price).distinct().sorted().toList(), context),
        options.size(),
        options.stream().mapToLong(ProductOption::stock).sum());
  }

  private static Html status(List<ProductOption> forSale, PageContext context) {
    if (forSale.isEmpty()) {
      return StatusBadge.CLOSED.of(Message.OFF_SALE, context);
    }
    return forSale.stream().allMatch(option -> option.stock() == 0)
        ? StatusBadge.PROBLEM.of(Message.SOLD_OUT, context)
        : StatusBadge.GOOD.of(Message.FOR_SALE, context);
  }

  /** Returns the price if all options cost the same, and otherwise the price range. */
  private static @Nullable Object prices(List<Money> ascending, PageContext context) {
    return ascending.size() < 2
        ? ascending.stream().findFirst().orElse(null)
        : context.format(ascending.get(0))
            + " – "
            + context.format(ascending.get(ascending.size() - 1));
  }
}
