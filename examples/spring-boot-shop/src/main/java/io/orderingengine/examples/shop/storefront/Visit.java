package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.UserId;
import java.io.Serializable;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of one browser session. Only {@link Carts} changes it, under the visit's lock. */
final class Visit implements Serializable {
  private static final long serialVersionUID = 1;

  final String guestId = "guest:" + UUID.randomUUID();

  /** The customer or the guest, or null before the login and the first checkout. */
  volatile @Nullable UserId user;

  volatile @Nullable String customerName;

  /** The items and the code. Prices are quoted again for each page. */
  volatile Checkout cart = Checkout.byVisitor();

  volatile String engraving = "";
  volatile String email = "";
  volatile Address address = Address.of(Map.of());

  /** The unpaid order that the cart has become, and that the next checkout replaces. */
  volatile @Nullable OrderId placed;

  /** The paid order that the customer has asked to change. */
  volatile @Nullable OrderId changing;

  long units() {
    return cart.items().stream().mapToLong(CheckoutItem::quantity).sum();
  }
}
