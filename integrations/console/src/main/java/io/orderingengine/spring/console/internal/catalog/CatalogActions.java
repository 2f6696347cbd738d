package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.PreparedAction.ActionTarget;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;

/** Prepares the operator actions on product options and coupons. */
public record CatalogActions(OrderingEngine engine) {

  static final Outcome<ActionResult> UNCHANGED =
      Outcome.accepted(ActionResult.of(ActionResultType.UNCHANGED));

  public static boolean isOn(PageContext context) {
    return context.parameter("on").equals("true");
  }

  /**
   * Prepares the action that stops a coupon. The command runs even if the coupon is already
   * stopped, because an earlier attempt may have failed halfway.
   */
  public PreparedAction stopCoupon(PageContext context) {
    Coupon coupon = coupon(context);
    return new PreparedAction(
        target(context, coupon),
        new LocalizedHtml(context).hint(Message.STOP_COUPON_HINT),
        () ->
            PreparedAction.runMultiCommit(() -> engine.coupons().stop(coupon.id()))
                .map(stopped -> ActionResult.of(ActionResultType.COUPON_STOPPED)));
  }

  public PreparedAction stopIssuing(PageContext context) {
    Coupon coupon = coupon(context);
    return new PreparedAction(
            target(context, coupon),
            new LocalizedHtml(context).hint(Message.STOP_ISSUING_HINT),
            () ->
                coupon.hasStoppedIssuing()
                    ? UNCHANGED
                    : engine
                        .coupons()
                        .stopIssuing(coupon.id())
                        .map(stopped -> ActionResult.of(ActionResultType.ISSUING_STOPPED)))
        .offeredIf(!coupon.hasStoppedIssuing(), context.translate(Message.STOP_ISSUING_DONE));
  }

  private Coupon coupon(PageContext context) {
    return context.require(engine.coupons().find(CouponId.of(context.id("id"))));
  }

  public PreparedAction changeSale(PageContext context) {
    ProductOption option = option(context);
    boolean isOn = isOn(context);
    return new PreparedAction(
        target(context, option, option.forSale()),
        new LocalizedHtml(context)
            .hint(isOn ? Message.PUT_ON_SALE_HINT : Message.TAKE_OFF_SALE_HINT),
        () ->
            option.forSale() == isOn
                ? UNCHANGED
                : engine
                    .catalog()
                    .setForSale(option.id(), isOn)
                    .map(changed -> ActionResult.of(ActionResultType.SAVED)));
  }

  /**
   * Prepares a price change. The operator must review the old and the new price on a confirmation
   * page, because customers could immediately buy at a mistyped price.
   */
  public PreparedAction changePrice(PageContext context) {
    ProductOption option = option(context);
    var html = new LocalizedHtml(context);
    String change =
        context
            .money()
            .parse(context.parameter("price"))
            .filter(price -> !price.equals(option.price()))
            .map(
                price ->
                    context.translate(
                        Message.FROM_TO, context.format(option.price()), context.format(price)))
            .orElse("");
    return new PreparedAction(
            target(context, option, option.price().amount()),
            tag(
                "div",
                html.prefilled("price", Message.NEW_PRICE, context.money().plain(option.price()))),
            () ->
                context.amount("price").equals(option.price())
                    ? UNCHANGED
                    : engine
                        .catalog()
                        .compareAndSetPrice(option.id(), option.price(), context.amount("price"))
                        .map(changed -> ActionResult.of(ActionResultType.SAVED).withDetail(change)))
        .withReview(Review.required(change));
  }

  /**
   * Prepares a stock correction. The form sets the units on hand, which include reserved units. A
   * script can instead send the field {@code stock} to set the available units.
   */
  public PreparedAction changeStock(PageContext context) {
    ProductOption option = option(context);
    StockLevel level = context.require(engine.catalog().stockLevel(option.id()));
    var html = new LocalizedHtml(context);
    String seen =
        isCountValid(context, level)
            ? context.parameter(PageContext.SEEN)
            : option.stock() + "@" + option.modifiedAt() + "@" + level.onHand();
    ActionTarget subject = target(context, option, seen, ProductView.stock(html, level));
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
                html.hint(Message.STOCK_HINT)),
            () -> setOnHand(context, level));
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
    Catalog catalog = engine.catalog().withReason(context.reason());
    return units == level.onHand()
        ? UNCHANGED
        : PreparedAction.runMultiCommit(() -> catalog.setStockOnHand(level.optionId(), units))
            .map(counted -> stockChange(context, level.onHand(), units, counted.shortage()));
  }

  private Outcome<ActionResult> setAvailable(PageContext context, ProductOption option) {
    long units = StockFigure.parse(context, "stock", option.stock());
    return units == option.stock()
        ? UNCHANGED
        : engine
            .catalog()
            .withReason(context.reason())
            .compareAndSetStock(option.id(), option.stock(), units)
            .map(changed -> stockChange(context, option.stock(), changed.stock(), 0));
  }

  private static ActionResult stockChange(
      PageContext context, long before, long after, long shortage) {
    return ActionResult.of(
            shortage > 0 ? ActionResultType.SHORTAGE : ActionResultType.SAVED, shortage)
        .withDetail(
            context.translate(Message.FROM_TO, plain(context, before), plain(context, after)));
  }

  private static String plain(PageContext context, long stock) {
    return new StockFigure(stock).plain(context);
  }

  private ProductOption option(PageContext context) {
    return context.require(engine.catalog().findOption(ProductOptionId.of(context.id("id"))));
  }

  private ActionTarget target(
      PageContext context, ProductOption option, Object seen, Html... more) {
    String name = Names.of(engine, option);
    Html facts =
        new LocalizedHtml(context)
            .definitionList(
                Message.OPTION, name,
                Message.PRICE, option.price(),
                Message.FOR_SALE, option.forSale());
    String address = EntityType.OPTION.url(option.id().value());
    return new ActionTarget(address, name, seen, tag("div", facts, List.of(more)), Html.NOTHING);
  }

  private static ActionTarget target(PageContext context, Coupon coupon) {
    Html facts =
        new LocalizedHtml(context)
            .definitionList(
                Message.COUPON, Names.of(coupon),
                Message.ISSUED, coupon.openingQuantity() - coupon.remaining(),
                Message.LEFT, CouponView.remainingQuantity(coupon),
                Message.EXPIRES, CouponView.endDate(coupon));
    String address = EntityType.COUPON.url(coupon.id().value());
    return new ActionTarget(address, Names.of(coupon), coupon.id(), facts, Html.NOTHING);
  }
}
