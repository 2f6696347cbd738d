package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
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
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the actions that change or clear an external id. The operator reviews the old and the
 * new value, because other systems stop finding the entity at once.
 */
public record ExternalIdActions(OrderingEngine engine) {
  private static final String FIELD = "externalId";

  private interface Change {
    Outcome<?> to(@Nullable String externalId);
  }

  public PreparedAction ofProduct(PageContext context) {
    Product product = context.require(engine.catalog().find(ProductId.of(context.id("id"))));
    return prepare(
        context,
        EntityType.PRODUCT,
        Names.of(product),
        product.externalId(),
        next -> engine.catalog().changeExternalId(product.id(), next));
  }

  public PreparedAction ofOption(PageContext context) {
    ProductOption option =
        context.require(engine.catalog().findOption(ProductOptionId.of(context.id("id"))));
    return prepare(
        context,
        EntityType.OPTION,
        Names.of(engine, option),
        option.externalId(),
        next -> engine.catalog().changeOptionExternalId(option.id(), next));
  }

  public PreparedAction ofCoupon(PageContext context) {
    Coupon coupon = context.require(engine.coupons().find(CouponId.of(context.id("id"))));
    return prepare(
        context,
        EntityType.COUPON,
        Names.of(coupon),
        coupon.externalId(),
        next -> engine.coupons().changeExternalId(coupon.id(), next));
  }

  private static PreparedAction prepare(
      PageContext context,
      EntityType type,
      String name,
      @Nullable String externalId,
      Change change) {
    var html = new LocalizedHtml(context);
    String old = Objects.requireNonNullElse(externalId, "");
    String next = context.parameters().containsKey(FIELD) ? context.parameter(FIELD) : old;
    String review =
        next.equals(old)
            ? ""
            : context.translate(Message.FROM_TO, shown(context, old), shown(context, next));
    // The displayed state must not be empty, and must not contain its separator "@".
    String seen = "id:" + URLEncoder.encode(old, StandardCharsets.UTF_8);
    boolean isSku = type == EntityType.OPTION;
    Html facts =
        html.definitionList(
            Message.NAME, name, isSku ? Message.SKU_LABEL : Message.EXTERNAL_ID, externalId);
    return new PreparedAction(
            new ActionTarget(type.url(context.id("id")), name, seen, facts, Html.NOTHING),
            tag(
                "div",
                html.prefilled(FIELD, isSku ? Message.NEW_SKU : Message.NEW_EXTERNAL_ID, old, 30),
                html.hint(Message.EXTERNAL_ID_HINT)),
            () -> review.isEmpty() ? CatalogActions.UNCHANGED : run(change, next, review))
        .withReview(Review.required(review));
  }

  private static String shown(PageContext context, String externalId) {
    return externalId.isEmpty()
        ? context.translate(Message.NO_EXTERNAL_ID)
        : "“" + externalId + "”";
  }

  private static Outcome<ActionResult> run(Change change, String next, String detail) {
    return change
        .to(next.isEmpty() ? null : next)
        .map(changed -> ActionResult.of(ActionResultType.SAVED).withDetail(detail));
  }
}
