package io.orderingengine.examples.shop;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a visitor has chosen. It holds no prices, because each page quotes them again. Immutable.
 *
 * @param engraving the text on the name plates
 * @param order the order that the next checkout replaces, or null
 * @param isChange whether the customer has asked to change that order, although it is paid
 */
record Cart(
    Map<ProductOptionId, Long> quantities,
    String engraving,
    @Nullable CouponId code,
    Contact contact,
    @Nullable OrderId order,
    boolean isChange)
    implements Serializable {
  static final Cart EMPTY = new Cart(Map.of(), "", null, new Contact("", ""), null, false);

  /** The keys of an order's metadata. */
  static final String EMAIL = "email";

  static final String ADDRESS = "address";
  static final String ENGRAVING = "engraving";

  record Contact(String email, String address) implements Serializable {}

  /** Returns the cart with which a customer starts to change a paid order. */
  static Cart changing(Order order, @Nullable CouponId code, Map<String, String> metadata) {
    Map<ProductOptionId, Long> quantities = new LinkedHashMap<>();
    order.items().forEach(item -> quantities.put(item.optionId(), item.quantity()));
    var contact = new Contact(metadata.getOrDefault(EMAIL, ""), metadata.getOrDefault(ADDRESS, ""));
    return new Cart(
        quantities, metadata.getOrDefault(ENGRAVING, ""), code, contact, order.id(), true);
  }

  /** Adds or removes units. A line without units is dropped. */
  Cart plus(ProductOptionId option, long units) {
    Map<ProductOptionId, Long> next = new LinkedHashMap<>(quantities);
    next.merge(option, units, Long::sum);
    next.values().removeIf(quantity -> quantity <= 0);
    return new Cart(next, engraving, code, contact, order, isChange);
  }

  Cart withEngraving(String text) {
    return new Cart(quantities, text, code, contact, order, isChange);
  }

  Cart withCode(@Nullable CouponId coupon) {
    return new Cart(quantities, engraving, coupon, contact, order, isChange);
  }

  Cart withContact(Contact typed) {
    return new Cart(quantities, engraving, code, typed, order, isChange);
  }

  Cart withOrder(@Nullable OrderId placed) {
    return new Cart(quantities, engraving, code, contact, placed, false);
  }
}
