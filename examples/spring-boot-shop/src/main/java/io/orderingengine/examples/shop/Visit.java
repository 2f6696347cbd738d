package io.orderingengine.examples.shop;

import io.orderingengine.user.UserId;
import java.io.Serializable;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.context.annotation.SessionScope;

/** The state of one browser session: the user, if there is one yet, and the cart. Thread-safe. */
@Component
@SessionScope
class Visit implements Serializable {
  private static final long serialVersionUID = 1;

  private final String guestId = "guest:" + UUID.randomUUID();
  private volatile @Nullable UserId user;
  private volatile boolean isLoggedIn;
  private Cart cart = Cart.EMPTY;

  /** Returns the external id of this session's only guest. */
  public String guestId() {
    return guestId;
  }

  /** Returns the customer or the guest, or null before the login and the first checkout. */
  public @Nullable UserId user() {
    return user;
  }

  public boolean isLoggedIn() {
    return isLoggedIn;
  }

  public void identify(UserId user, boolean isLoggedIn) {
    this.user = user;
    this.isLoggedIn = isLoggedIn;
  }

  public synchronized Cart cart() {
    return cart;
  }

  public synchronized void update(UnaryOperator<Cart> change) {
    cart = change.apply(cart);
  }
}
