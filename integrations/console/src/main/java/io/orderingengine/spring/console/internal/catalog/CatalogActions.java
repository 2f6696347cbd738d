package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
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
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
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
            .parse(context.parameter("price"), context.language())
            .filter(price -> !price.equals(option.price()))
            .map(
                price ->
                    context.translate(
                        Message.FROM_TO, context.format(option.price()), context.format(price)))
            .orElse("");
    return new PreparedAction(
            target(context, option, option.price().amount()),
            tag("div", html.prefilled("price", Message.NEW_PRICE, context.plain(option.price()))),
            () ->
                context.amount("price").equals(option.price())
                    ? UNCHANGED
                    : engine
                        .catalog()
                        .compareAndSetPrice(option.id(), option.price(), context.amount("price"))
                        .map(changed -> ActionResult.of(ActionResultType.SAVED).withDetail(change)))
        .withReview(Review.required(change));
  }

  ProductOption option(PageContext context) {
    return context.require(engine.catalog().findOption(ProductOptionId.of(context.id("id"))));
  }

  ActionTarget target(PageContext context, ProductOption option, Object seen, Html... more) {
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
