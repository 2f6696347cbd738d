package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.AssignedIds;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Inserts the rows of a new option: the option, a stock adjustment for its opening stock, and an
 * event.
 */
final class NewOptionWriter {
  /** The number of rows inserted per option. */
  static final int ROWS_PER_OPTION = 3;

  private NewOptionWriter() {}

  static void describe(NewProductOption option, Fingerprint fingerprint) {
    fingerprint.text(option.value()).number(option.price().amount());
    fingerprint.number(option.stock()).text(option.externalId());
    if (option.perCustomer() != null) {
      fingerprint.text("perCustomer").number(option.perCustomer());
    }
    assignedIds(option).describe(fingerprint);
    if (!option.forSale()) {
      fingerprint.text("off sale");
    }
  }

  static AssignedIds assignedIds(NewProductOption option) {
    long id = option.id() == null ? 0 : option.id().value();
    return new AssignedIds(Table.PRODUCT_OPTIONS, id, option.externalId());
  }

  /**
   * Inserts an option that is listed after {@code last}, the product's last option so far.
   *
   * <p>If this engine's clock and id would sort the option earlier, its creation time is moved just
   * past that of {@code last}. Its {@code countedAt} then holds the clock's time, so that later
   * stock counts are not ignored as older than the option.
   */
  static ProductOptionRow insert(
      ProductRow product,
      NewProductOption option,
      @Nullable ProductOptionRow last,
      DecisionContext context) {
    Instant now = context.now();
    long id = assignedIds(option).idOrNext(context);
    long stock = option.stock();
    Instant createdAt = last == null ? now : creationTimeAfter(last, id, now);
    var row =
        new ProductOptionRow(
            id,
            product.id(),
            option.value(),
            option.price().amount(),
            stock,
            option.forSale(),
            option.externalId(),
            createdAt,
            createdAt,
            product.itemName(option.value()),
            option.perCustomer(),
            /* limitOptionId= */ null,
            /* countedAt= */ createdAt.equals(now) ? null : now.minus(1, ChronoUnit.MICROS),
            /* shortage= */ null,
            /* countVersion= */ null);
    context.insert(Table.PRODUCT_OPTIONS, row);
    context.insert(
        Table.STOCK_ADJUSTMENTS,
        new StockAdjustmentRow(
            context.nextId(),
            id,
            stock,
            now,
            /* orderId= */ null,
            /* reason= */ null,
            /* shelfUnits= */ null));
    context.emit(EventType.OPTION_ADDED, id, 0, stock);
    return row;
  }

  private static Instant creationTimeAfter(ProductOptionRow last, long id, Instant now) {
    Instant earliest = last.createdAt().plus(id > last.id() ? 0 : 1, ChronoUnit.MICROS);
    return now.isBefore(earliest) ? earliest : now;
  }
}
