package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the products by name. */
record ProductsPage(OrderingEngine engine, BoundedReads reads) implements ConsolePage {
  private static final List<Message> COLUMNS =
      List.of(Message.PRODUCT, Message.STATUS, Message.PRICE, Message.OPTIONS, Message.STOCK);

  @Override
  public Html content(PageContext context) {
    var list = new NamedList<Product>("products", engine.catalog()::page, Details::name);
    return reads.read(
        () -> list.html(context, Message.PRODUCTS, COLUMNS, product -> row(product, context)),
        BoundedReads.SCAN,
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
      return Badge.CLOSED.of(Message.OFF_SALE, context);
    }
    return forSale.stream().allMatch(option -> option.stock() == 0)
        ? Badge.PROBLEM.of(Message.SOLD_OUT, context)
        : Badge.GOOD.of(Message.FOR_SALE, context);
  }

  /**
   * Returns the price if all options cost the same, and otherwise the price range.
   */
  private static @Nullable Object prices(List<Money> ascending, PageContext context) {
    return ascending.size() < 2
        ? ascending.stream().findFirst().orElse(null)
        : context.text(ascending.get(0))
            + " – "
            + context.text(ascending.get(ascending.size() - 1));
  }
}
