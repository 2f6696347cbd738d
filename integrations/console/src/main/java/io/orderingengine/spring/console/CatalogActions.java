package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Actions that stop the damage from a wrong price, a wrong stock level or a leaked coupon. */
record CatalogActions(OrderingEngine engine) {
  private static final int MAX_REASON = 255;

  List<Action> all() {
    return List.of(
        new Action("stop-coupon", Message.STOP_COUPON, this::askCoupon, this::stop),
        new Action(
            "sale",
            Message.CHANGE_SALE,
            context ->
                ofOption(
                    context,
                    (html, option) ->
                        Html.note(
                            "hint",
                            context.say(isOn(context) ? Message.ON_SALE : Message.OFF_SALE))),
            this::changeSale),
        new Action(
            "price",
            Message.CHANGE_PRICE,
            context ->
                ofOption(
                    context,
                    (html, option) ->
                        html.field("price", Message.PRICE, context.money().plain(option.price()))),
            this::changePrice),
        new Action(
            "stock",
            Message.CHANGE_STOCK,
            context ->
                ofOption(
                    context,
                    (html, option) ->
                        tag(
                            "div",
                            Html.hidden("seen", option.stock()),
                            html.field("stock", Message.STOCK, "" + option.stock()))),
            this::changeStock));
  }

  private static boolean isOn(PageContext context) {
    return context.parameter("on").equals("true");
  }

  private Html askCoupon(PageContext context) {
    Optional<Coupon> coupon = engine.coupons().find(CouponId.of(context.number("id")));
    return coupon
        .map(
            each ->
                tag(
                    "div",
                    new LocalizedHtml(context)
                        .facts(
                            Message.COUPON, Details.name(each),
                            Message.ISSUED, each.openingQuantity() - each.remaining(),
                            Message.LEFT, Details.left(each)),
                    Html.note("hint", context.say(Message.STOP_COUPON_HINT))))
        .orElseGet(() -> nothing(context));
  }

  private Html stop(PageContext context) {
    var id = CouponId.of(context.number("id"));
    return LocalizedHtml.result(context, engine.coupons().stop(id), LocalizedHtml::link);
  }

  private static Html nothing(PageContext context) {
    return Html.note("problem", context.say(Message.NOTHING_FOUND));
  }

  /** Shows the option's current values, and the field for the new value. */
  private Html ofOption(PageContext context, BiFunction<LocalizedHtml, ProductOption, Html> field) {
    var html = new LocalizedHtml(context);
    return engine
        .catalog()
        .findOption(ProductOptionId.of(context.number("id")))
        .map(
            option ->
                tag(
                    "div",
                    html.facts(
                        Message.OPTION, Details.name(engine, option),
                        Message.PRICE, option.price(),
                        Message.STOCK, option.stock(),
                        Message.FOR_SALE, option.forSale()),
                    field.apply(html, option)))
        .orElseGet(() -> nothing(context));
  }

  private Html changed(PageContext context, Outcome<ProductOption> outcome) {
    return LocalizedHtml.result(
        context,
        outcome,
        option ->
            tag(
                "span",
                LocalizedHtml.link(
                    EntityType.OPTION, option.id().value(), Details.name(engine, option)),
                ": ",
                context.text(option.price()),
                ", ",
                context.say(Message.STOCK),
                " " + option.stock() + ", ",
                context.say(option.forSale() ? Message.FOR_SALE : Message.NOT_FOR_SALE)));
  }

  private Html changeSale(PageContext context) {
    var id = ProductOptionId.of(context.number("id"));
    return changed(context, engine.catalog().setForSale(id, isOn(context)));
  }

  private Html changePrice(PageContext context) {
    Optional<Money> price = context.money().read(context.parameter("price"));
    var id = ProductOptionId.of(context.number("id"));
    return price.isEmpty()
        ? LocalizedHtml.unreadable(context, "price")
        : changed(context, engine.catalog().changePrice(id, price.get()));
  }

  private static String reason(PageContext context) {
    String reason = context.say(Message.CHANGE_STOCK) + ": " + context.operator();
    return reason.length() > MAX_REASON ? context.say(Message.CHANGE_STOCK) : reason;
  }

  /** Adjusts the stock by the difference, so units sold since the form was shown stay sold. */
  private Html changeStock(PageContext context) {
    String stock = context.parameter("stock");
    return !stock.matches("\\d{1,12}")
        ? LocalizedHtml.unreadable(context, "stock")
        : changed(
            context,
            engine
                .catalog()
                .withReason(reason(context))
                .adjustStock(
                    ProductOptionId.of(context.number("id")),
                    Long.parseLong(stock) - context.number("seen"),
                    context.parameter("key")));
  }
}
