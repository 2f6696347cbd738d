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
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;

/**
 * Prepares the action that sets how many units are still expected. The form also has the units on
 * hand, so that both figures are saved as entered. Without that field, it adds the difference.
 */
public final class IncomingAction {
  public static final String CODE = "incoming";

  private static final String ON_HAND = "onHand";

  private final OrderingEngine engine;
  private final PageContext context;
  private final ProductOption option;
  private final StockLevel level;

  public IncomingAction(OrderingEngine engine, PageContext context) {
    this.engine = engine;
    this.context = context;
    option = new CatalogActions(engine).option(context);
    level = context.require(engine.catalog().stockLevel(option.id()));
  }

  public PreparedAction prepare() {
    var html = new LocalizedHtml(context);
    boolean hasShelf = level.onHand() >= 0;
    return new PreparedAction(
            target(),
            tag(
                "div",
                html.prefilled(CODE, Message.NEW_INCOMING, "" + level.incoming()),
                hasShelf ? html.prefilled(ON_HAND, Message.NEW_STOCK, plain(level.onHand())) : null,
                html.hint(hasShelf ? Message.BOTH_FIGURES_HINT : Message.INCOMING_HINT)),
            this::save)
        .withReview(StockActions.review(this::effect));
  }

  /** If the form was opened from a refund of missing units, it leads back there. */
  private ActionTarget target() {
    ActionTarget own =
        new StockActions(engine)
            .target(context, option, level.incoming() + "@" + level.onHand(), level);
    String refund = "act?do=refund-units&units=missing&";
    String address =
        switch (context.parameter("list")) {
          case "option" -> refund + "option=" + option.id();
          case "product" -> refund + "product=" + option.productId();
          default -> own.address();
        };
    return new ActionTarget(address, own.name(), own.seen(), own.facts(), own.history());
  }

  private boolean hasOnHand() {
    return context.parameters().containsKey(ON_HAND);
  }

  private long onHand() {
    return hasOnHand() ? StockFigure.parse(context, ON_HAND, level.onHand()) : level.onHand();
  }

  private boolean isUnchanged() {
    return context.quantity(CODE) == level.incoming() && onHand() == level.onHand();
  }

  private String effect() {
    if (isUnchanged()) {
      return "";
    }
    long units = context.quantity(CODE);
    long net = onHand() + units - level.reserved();
    return (onHand() == level.onHand()
            ? ""
            : context.translate(Message.ON_HAND_REVIEW, plain(level.onHand()), plain(onHand()))
                + " ")
        + context.translate(
            Message.INCOMING_REVIEW,
            level.incoming(),
            units,
            plain(level.available()),
            plain(Math.max(0, net)))
        + (net < 0 ? " " + context.translate(Message.INCOMING_SHORTAGE, -net) : "");
  }

  private Outcome<ActionResult> save() {
    if (isUnchanged()) {
      return CatalogActions.UNCHANGED;
    }
    long units = context.quantity(CODE);
    String reason = context.translate(Message.INCOMING) + " " + level.incoming() + " → " + units;
    Catalog catalog = engine.catalog().withReason(context.reason(reason));

    Outcome<?> saved =
        PreparedAction.runMultiCommit(
            () ->
                hasOnHand()
                    ? catalog.setStockLevel(option.id(), onHand(), units, null)
                    : catalog.adjustIncoming(
                        option.id(), units - level.incoming(), context.keyOrNew()));
    String change = context.translate(Message.FROM_TO, level.incoming(), units);
    return saved.map(unused -> ActionResult.of(ActionResultType.SAVED).withDetail(change));
  }

  private String plain(long units) {
    return StockActions.plain(context, units);
  }
}
