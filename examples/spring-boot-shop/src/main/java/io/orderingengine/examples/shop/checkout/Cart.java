package io.orderingengine.examples.shop.checkout;

import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.user.UserId;
import java.io.Serializable;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A web session's cart. Immutable, so a change takes effect only if you save the result.
 *
 * @param checkout the items, the code and the order to replace, without a user and without prices
 * @param key the idempotency key of the next order, which all tabs share
 * @param guestId identifies the users that checkouts without a login register
 * @param customer the customer who is logged in, or null
 */
public record Cart(Checkout checkout, String key, String guestId, @Nullable UserId customer)
    implements Serializable {

  public static Cart empty(@Nullable UserId customer) {
    String key = UUID.randomUUID().toString();
    return new Cart(Checkout.byVisitor(), key, "guest:" + UUID.randomUUID(), customer);
  }

  public Cart with(Checkout changed) {
    return new Cart(changed, key, guestId, customer);
  }

  /** Returns an empty cart for the same person, which no open form can place. */
  public Cart restart() {
    return new Cart(Checkout.byVisitor(), UUID.randomUUID().toString(), guestId, customer);
  }

  /** Keeps a guest's cart at the login. Any other change of the customer starts a new cart. */
  public Cart usedBy(@Nullable UserId loggedIn) {
    boolean isSamePerson = customer == null || customer.equals(loggedIn);
    return isSamePerson ? new Cart(checkout, key, guestId, loggedIn) : empty(loggedIn);
  }

  /** Returns a cart that replaces this order, which still holds the units and the code. */
  Cart placedAs(Order order) {
    Checkout next = checkout.replacingOrderOf(order.userId(), order.id());
    return new Cart(next, "after-" + order.id(), guestId, customer);
  }

  /** Ends the purchase, and keeps only the units that were added after the checkout. */
  Cart after(Order bought) {
    Checkout rest = Checkout.byVisitor().items(checkout.items());
    for (OrderItem item : bought.items()) {
      long left = rest.quantity(item.optionId()) - item.quantity();
      rest = rest.changeQuantity(item.optionId(), Math.max(0, left));
    }
    return with(rest);
  }

  /** Returns the order that this cart has become. */
  public Optional<OrderId> placed() {
    return Optional.ofNullable(checkout.replacedOrderId()).filter(id -> key.equals("after-" + id));
  }
}
