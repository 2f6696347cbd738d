package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders a coupon with its state, its actions and its products. */
public record CouponView(OrderingEngine engine, LocalizedHtml html, Clock clock) {
  private static final int PRODUCTS_PER_PAGE = 100;
  private static final String PAGE = "products";

  /** Returns the quantity that can still be issued, or null if the issuing has been stopped. */
  static @Nullable Object remainingQuantity(Coupon coupon) {
    if (coupon.hasStoppedIssuing()) {
      return null;
    }
    return coupon.neverRunsOut() ? Message.UNLIMITED : coupon.remaining();
  }

  /** Returns the end date, or null. An imported coupon that was deleted ends at the epoch. */
  static @Nullable Instant endDate(Coupon coupon) {
    Instant end = coupon.usableUntil();
    return end == null || end.getEpochSecond() == 0 ? null : end;
  }

  public Html of(Coupon coupon) {
    CouponProducts products = engine.coupons().products(coupon.id()).orElseThrow();
    Html details = html.section(Message.COUPON, facts(coupon, products), links(coupon));
    return products.ids().isEmpty() ? details : tag("div", details, productList(coupon, products));
  }

  Html status(Coupon coupon) {
    PageContext context = html.context();
    if (hasPassed(coupon.usableUntil())) {
      return StatusBadge.CLOSED.of(Message.COUPON_ENDED, context);
    } else if (coupon.hasStoppedIssuing()) {
      return StatusBadge.NOTICE.of(Message.COUPON_ISSUING_STOPPED, context);
    } else if (coupon.remaining() == 0 || hasPassed(coupon.issueUntil())) {
      return StatusBadge.NOTICE.of(Message.COUPON_CLOSED, context);
    }
    return coupon.issueFrom() == null || hasPassed(coupon.issueFrom())
        ? StatusBadge.GOOD.of(Message.COUPON_ACTIVE, context)
        : StatusBadge.OPEN.of(Message.COUPON_SCHEDULED, context);
  }

  private Html facts(Coupon coupon, CouponProducts products) {
    CouponTerms terms = coupon.terms();
    return html.definitionList(
        Message.ID, "" + coupon.id(),
        Message.NAME, coupon.name(),
        Message.EXTERNAL_ID, coupon.externalId(),
        Message.STATUS, status(coupon),
        Message.DISCOUNT, terms.percent() > 0 ? terms.percent() + " %" : terms.amount(),
        Message.MAX_DISCOUNT, terms.atMost(),
        Message.APPLIES_TO, scope(products),
        Message.MINIMUM_ORDER, MoneyFormat.nullIfZero(terms.minimumOrder()),
        Message.STACK_LEVEL, terms.stackLevel(),
        Message.LEFT, remainingQuantity(coupon),
        Message.ISSUED, coupon.openingQuantity() - coupon.remaining(),
        Message.EXPIRES, endDate(coupon),
        Message.CREATED, coupon.createdAt());
  }

  private String scope(CouponProducts products) {
    Message listed = products.excluded() ? Message.EXCEPT_PRODUCTS : Message.ONLY_PRODUCTS;
    int count = products.ids().size();
    return html.context().translate(count == 0 ? Message.EVERY_PRODUCT : listed, count);
  }

  private Html links(Coupon coupon) {
    Map<String, Object> id = Map.of("id", coupon.id());
    boolean canStopIssuing = !coupon.hasStoppedIssuing() && !hasPassed(coupon.usableUntil());
    return tag(
        "p",
        Map.of("class", "links"),
        canStopIssuing ? html.actionLink("stop-issuing", Message.STOP_ISSUING, id) : null,
        isStopped(coupon) ? null : html.actionLink("stop-coupon", Message.STOP_COUPON, id),
        html.actionLink("coupon-external-id", Message.CHANGE_EXTERNAL_ID, id),
        html.link("orders?coupon=" + coupon.id(), Message.ORDERS));
  }

  private Html productList(Coupon coupon, CouponProducts products) {
    ProductPage page = requestedPage(products.ids());
    String address = EntityType.COUPON.url(coupon.id().value()) + "&" + PAGE + "=";
    return html.section(
        products.excluded() ? Message.EXCLUDED_PRODUCTS : Message.DISCOUNTED_PRODUCTS,
        html.table(
            List.of(Message.PRODUCT, Message.EXTERNAL_ID),
            page.products().stream().map(CouponView::row).toList()),
        page.number() < page.pageCount()
            ? html.link(address + (page.number() + 1), Message.MORE)
            : null);
  }

  private ProductPage requestedPage(List<ProductId> ids) {
    int last = (ids.size() - 1) / PRODUCTS_PER_PAGE + 1;
    int number = (int) Math.max(1, Math.min(last, html.context().number(PAGE)));
    ProductQuery query = ProductQuery.all().among(ids).sortedBy(ProductSort.NAME);
    return engine.catalog().search(query.page(number, PRODUCTS_PER_PAGE));
  }

  private static List<@Nullable Object> row(Product product) {
    return Arrays.asList(Links.to(product), product.externalId());
  }

  /** Returns whether the coupon has ended. Its newest holders reveal a stop that failed halfway. */
  private boolean isStopped(Coupon coupon) {
    return hasPassed(coupon.usableUntil())
        && engine
            .coupons()
            .holders(coupon.id(), PageRequest.newestFirst(PageRequest.MAX_SIZE))
            .items()
            .stream()
            .noneMatch(issued -> issued.status() == IssuedCouponStatus.ISSUED);
  }

  private boolean hasPassed(@Nullable Instant time) {
    return time != null && !time.isAfter(clock.instant());
  }

  public Html of(IssuedCoupon coupon) {
    return html.section(
        Message.ISSUED_COUPON,
        html.definitionList(
            Message.ID, "" + coupon.id(),
            Message.COUPON, Links.to(engine, coupon.couponId()),
            Message.CUSTOMER, Links.to(EntityType.CUSTOMER, coupon.userId().value()),
            Message.STATUS, coupon.status(),
            Message.USED, coupon.usedAt(),
            Message.EXPIRES, coupon.expiresAt(),
            Message.CREATED, coupon.createdAt()));
  }
}
