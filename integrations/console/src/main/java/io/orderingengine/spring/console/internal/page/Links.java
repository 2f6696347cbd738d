package io.orderingengine.spring.console.internal.page;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.user.User;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** Renders links to the pages of entities. */
public final class Links {
  private Links() {}

  public static Html to(OrderId id) {
    return to(EntityType.ORDER, id.value());
  }

  public static Html to(Product product) {
    return to(EntityType.PRODUCT, product.id().value(), Names.of(product));
  }

  public static Html to(Coupon coupon) {
    return to(EntityType.COUPON, coupon.id().value(), Names.of(coupon));
  }

  /** Renders a link that searches all entity types for an id. */
  public static Html to(long id) {
    return tag("a", Map.of("href", "find?q=" + id), id);
  }

  /** Renders a link to an entity's details page. */
  public static Html to(EntityType type, long id) {
    return to(type, id, "" + id);
  }

  public static Html to(EntityType type, long id, String text) {
    return tag("a", Map.of("href", type.url(id)), text);
  }

  public static Html to(OrderingEngine engine, CouponId id) {
    return engine
        .coupons()
        .find(id)
        .map(Links::to)
        .orElseGet(() -> to(EntityType.COUPON, id.value()));
  }

  /**
   * Renders a link to the order's customer. The link text is the customer's name, or the id if the
   * name has been erased.
   */
  public static Html toCustomer(OrderingEngine engine, Order order) {
    return toCustomer(engine.users().find(order.userId()), order);
  }

  public static Html toCustomer(Optional<User> customer, Order order) {
    String name =
        customer.filter(user -> !Names.isErased(user)).map(User::name).orElse("" + order.userId());
    return to(EntityType.CUSTOMER, order.userId().value(), name);
  }

  /** Encodes the address, so that it cannot add recipients or a subject. */
  public static Html toMail(String address) {
    String encoded =
        URLEncoder.encode(address, StandardCharsets.UTF_8).replace("+", "%20").replace("%40", "@");
    return tag("a", Map.of("href", "mailto:" + encoded), address);
  }
}
