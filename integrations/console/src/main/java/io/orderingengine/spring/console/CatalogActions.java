package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Outcome;
import java.util.function.Supplier;

/** Prepares the changes of an option or a coupon. */
record CatalogActions(OrderingEngine engine) {
  static boolean isOn(PageContext context) {
    return context.parameter("on").equals("true");
  }

  Confirmation stopCoupon(PageContext context) {
    Coupon coupon = context.found(engine.coupons().find(CouponId.of(context.id("id"))));
    var html = new LocalizedHtml(context);
    return new Confirmation(
        EntityType.COUPON.address(coupon.id().value()),
        Details.name(coupon),
        coupon.id(),
        tag(
            "div",
            html.facts(
                Message.COUPON, Details.name(coupon),
                Message.ISSUED, coupon.openingQuantity() - coupon.remaining(),
                Message.LEFT, Details.left(coupon),
                Message.EXPIRES, coupon.usableUntil()),
            html.hint(Message.STOP_COUPON_HINT)),
        true,
        "",
        () -> engine.coupons().stop(coupon.id()).map(stopped -> Done.of("")));
  }

  Confirmation changeSale(PageContext context) {
    ProductOption option = option(context);
    boolean isOn = isOn(context);
    return of(
        context,
        option,
        option.forSale(),
        new LocalizedHtml(context)
            .hint(isOn ? Message.PUT_ON_SALE_HINT : Message.TAKE_OFF_SALE_HINT),
        () -> engine.catalog().setForSale(option.id(), isOn).map(changed -> Done.of("")));
  }

  /**
   * Shows the old and the new price before it saves, because customers can buy at a mistyped price
   * at once.
   */
  Confirmation changePrice(PageContext context) {
    ProductOption option = option(context);
    var html = new LocalizedHtml(context);
    String change =
        context
            .money()
            .read(context.parameter("price"))
            .filter(price -> !price.equals(option.price()))
            .map(
                price ->
                    context.say(Message.FROM_TO, context.text(option.price()), context.text(price)))
            .orElse("");
    return of(
            context,
            option,
            option.price().amount(),
            tag(
                "div",
                html.field("price", Message.NEW_PRICE, context.money().plain(option.price())),
                change.isEmpty() ? null : Html.note("review", change)),
            () ->
                engine
                    .catalog()
                    .compareAndSetPrice(option.id(), option.price(), context.amount("price"))
                    .map(changed -> Done.of(change)))
        .withReview(change);
  }

  Confirmation changeStock(PageContext context) {
    ProductOption option = option(context);
    var html = new LocalizedHtml(context);
    return of(
        context,
        option,
        option.stock() + "@" + option.modifiedAt(), // sales may restore an earlier stock
        tag(
            "div",
            html.field("stock", Message.NEW_STOCK, "" + option.stock()),
            html.hint(Message.STOCK_HINT)),
        () ->
            engine
                .catalog()
                .withReason(context.reason())
                .compareAndSetStock(option.id(), option.stock(), context.quantity("stock"))
                .map(
                    changed ->
                        Done.of(context.say(Message.FROM_TO, option.stock(), changed.stock()))));
  }

  private ProductOption option(PageContext context) {
    return context.found(engine.catalog().findOption(ProductOptionId.of(context.id("id"))));
  }

  private Confirmation of(
      PageContext context,
      ProductOption option,
      Object seen,
      Html more,
      Supplier<Outcome<Done>> command) {
    String name = Details.name(engine, option);
    Html facts =
        new LocalizedHtml(context)
            .facts(
                Message.OPTION, name,
                Message.PRICE, option.price(),
                Message.STOCK, option.stock(),
                Message.FOR_SALE, option.forSale());
    return new Confirmation(
        EntityType.OPTION.address(option.id().value()),
        name,
        seen,
        tag("div", facts, more),
        true,
        "",
        command);
  }
}
