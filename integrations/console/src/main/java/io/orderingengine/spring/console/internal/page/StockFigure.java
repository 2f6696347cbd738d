package io.orderingengine.spring.console.internal.page;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.spring.console.internal.text.Languages;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.List;

/** A stock, or a change of a stock. The console shows an unlimited stock as a word. */
public record StockFigure(long units) {
  /** The most available units that count as low. */
  public static final int LOW = 5;

  /** Returns the options' total stock, which is unlimited if any option's stock is unlimited. */
  public static StockFigure total(List<ProductOption> options) {
    return new StockFigure(
        options.stream().map(ProductOption::stock).anyMatch(NewProductOption::isUnlimited)
            ? NewProductOption.UNLIMITED
            : options.stream().mapToLong(ProductOption::stock).sum());
  }

  /**
   * Parses a form field. The word for an unlimited stock, in any language, leaves an unlimited
   * {@code current} stock unchanged.
   */
  public static long parse(PageContext context, String field, long current) {
    String typed = context.parameter(field).strip();
    if (Languages.ON_CLASS_PATH.all().stream()
        .noneMatch(language -> Message.UNLIMITED_STOCK.in(language).equalsIgnoreCase(typed))) {
      return context.quantity(field);
    }
    return NewProductOption.isUnlimited(current) ? current : NewProductOption.UNLIMITED;
  }

  /** Returns the text for a table, with thousands separators. */
  String formatted(PageContext context) {
    return isUnlimited() ? plain(context) : context.format(units);
  }

  /** Returns the text for a form field, without thousands separators. */
  public String plain(PageContext context) {
    return isUnlimited()
        ? (units < 0 ? "-" : "") + context.translate(Message.UNLIMITED_STOCK)
        : Long.toString(units);
  }

  private boolean isUnlimited() {
    return NewProductOption.isUnlimited(Math.abs(units));
  }
}
