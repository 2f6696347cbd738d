package io.orderingengine.examples.shop.storefront;

import io.orderingengine.user.UserId;
import java.io.Serializable;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of one browser session. Only {@link Carts} changes it. */
final class Visit implements Serializable {
  private static final long serialVersionUID = 1;

  final String guestId = "guest:" + UUID.randomUUID();

  /** The user that a checkout without a login has registered, or null. */
  volatile @Nullable UserId guest;

  volatile @Nullable UserId customer;
  volatile @Nullable String customerName;
  volatile Cart cart = Cart.empty();
  volatile String email = "";
  volatile Address address = Address.of(Map.of());

  /** Returns the customer, else the guest, or null before the login and the first checkout. */
  @Nullable UserId user() {
    return customer == null ? guest : customer;
  }
}
