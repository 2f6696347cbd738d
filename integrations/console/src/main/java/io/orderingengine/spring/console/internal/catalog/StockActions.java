package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.function.Supplier;

/** Prepares the action that counts an option's stock. */
public record StockActions(OrderingEngine engine) {

  /**
   * Prepares a stock correction. The form sets the units on hand, which include reserved units. A
   * script can instead send the field {@code stock} to set the available units.
   */
  public PreparedAction changeStock(PageContext context) {
    ProductOption option = new CatalogActions(engine).option(context);
    StockLevel level = context.require(engine.catalog().stockLevel(option.id()));
    var html = new LocalizedHtml(context);
    String seen =
        isCountValid(context, level)
            ? context.parameter(PageContext.SEEN)
            : option.stock() + "@" + option.modifiedAt() + "@" + level.onHand();
    ActionTarget subject = target(context, option, seen, level);
    return context.parameters().containsKey("stock")
        ? new PreparedAction(
            subject,
            html.prefilled("stock", Message.AVAILABLE, plain(context, option.stock())),
            () -> setAvailable(context, option))
        : new PreparedAction(
                subject,
                tag(
                    "div",
                    html.prefilled("onHand", Message.NEW_STOCK, plain(context, level.onHand())),
                    html.hint(Message.STOCK_HINT),
                    level.incoming() == 0
                        ? null
                        : html.hint(Message.ARRIVAL_HINT, level.incoming(), level.onHand()),
                    html.note()),
                () -> setOnHand(context, level))
            .withReview(review(() -> arrivalEffect(context, level)));
  }

  /**
   * Returns whether only orders have changed the stock since a count's form was shown. Equal units
   * on hand do not prove that, because a shipment can cancel out an earlier submission.
   */
  private boolean isCountValid(PageContext context, StockLevel level) {
    String[] seen = context.parameter(PageContext.SEEN).split("@", -1);
    if (context.parameters().containsKey("stock")
        || seen.length != 3
        || !seen[2].equals("" + level.onHand())) {
      return false;
    }
    try {
      Instant shown = Instant.parse(seen[1]);
      return Page.stream(
              PageRequest.newestFirst(PageRequest.MAX_SIZE),
              page -> engine.catalog().stockHistory(level.optionId(), page))
          .limit(PageReadLimiter.MAX_SCANNED)
          .takeWhile(entry -> entry.createdAt().isAfter(shown))
          .allMatch(entry -> entry.orderId() != null);
    } catch (DateTimeParseException damaged) {
      return false;
    }
  }

  private Outcome<ActionResult> setOnHand(PageContext context, StockLevel level) {
    long units = StockFigure.parse(context, "onHand", level.onHand());
    Catalog catalog = engine.catalog().withReason(context.reason(context.note()));
    return units == level.onHand()
        ? CatalogActions.UNCHANGED
        : PreparedAction.runMultiCommit(() -> catalog.setStockOnHand(level.optionId(), units))
            .map(counted -> stockChange(context, level.onHand(), units, result(level, counted)));
  }

  private Outcome<ActionResult> setAvailable(PageContext context, ProductOption option) {
    long units = StockFigure.parse(context, "stock", option.stock());
    return units == option.stock()
        ? CatalogActions.UNCHANGED
        : engine
            .catalog()
            .withReason(context.reason())
            .compareAndSetStock(option.id(), option.stock(), units)
            .map(
                changed ->
                    stockChange(
                        context,
                        option.stock(),
                        changed.stock(),
                        ActionResult.of(ActionResultType.SAVED)));
  }

  private static ActionResult result(StockLevel before, StockLevel counted) {
    long arrived = Math.max(0, before.incoming() - counted.incoming());
    if (counted.shortage() > 0) {
      return ActionResult.of(ActionResultType.SHORTAGE, counted.shortage());
    }
    return ActionResult.of(
        arrived > 0 ? ActionResultType.ARRIVED : ActionResultType.SAVED, arrived);
  }

  private static ActionResult stockChange(
      PageContext context, long before, long after, ActionResult result) {
    return result.withDetail(
        context.translate(Message.FROM_TO, plain(context, before), plain(context, after)));
  }

  static String plain(PageContext context, long stock) {
    return new StockFigure(stock).plain(context);
  }

  static Review review(Supplier<String> effect) {
    try {
      return Review.required(effect.get());
    } catch (InvalidInputException reportedOnSubmit) {
      return Review.NONE;
    }
  }

  private static String arrivalEffect(PageContext context, StockLevel level) {
    long arrived = arrived(level, StockFigure.parse(context, "onHand", level.onHand()));
    long rest = level.incoming() - arrived;
    return arrived == 0
        ? ""
        : context.translate(Message.ARRIVAL_REVIEW, arrived, level.incoming())
            + (rest == 0 ? "" : " " + context.translate(Message.ARRIVAL_REST, rest));
  }

  private static long arrived(StockLevel before, long onHand) {
    return Math.max(0, Math.min(before.incoming(), onHand - before.onHand()));
  }

  ActionTarget target(PageContext context, ProductOption option, String seen, StockLevel level) {
    return new CatalogActions(engine)
        .target(context, option, seen, ProductView.stock(new LocalizedHtml(context), level));
  }
}
