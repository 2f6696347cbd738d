package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.account.Accounts;
import io.orderingengine.examples.shop.account.Customer;
import io.orderingengine.examples.shop.checkout.Cart;
import io.orderingengine.examples.shop.checkout.CheckoutFlow;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.user.UserId;
import jakarta.servlet.http.HttpServletRequest;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.security.authentication.event.InteractiveAuthenticationSuccessEvent;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.util.WebUtils;

/**
 * The customer and the session of the current request. Templates call it as {@code @visit}.
 *
 * <p>The session holds only immutable values, because Spring Session does not save an object that
 * changes in place.
 */
@Component
public final class Visit {
  private static final String CART = "cart";
  private static final String DRAFT = "draft";

  /** A proxy of the current thread's request. */
  private final HttpServletRequest request;

  private final CheckoutFlow flow;
  private final Accounts accounts;

  Visit(HttpServletRequest request, CheckoutFlow flow, Accounts accounts) {
    this.request = request;
    this.flow = flow;
    this.accounts = accounts;
  }

  /** Returns the customer who is logged in, or null for a guest and for staff. */
  public @Nullable Customer customer() {
    Authentication login = SecurityContextHolder.getContext().getAuthentication();
    return login != null && login.getPrincipal() instanceof Customer customer ? customer : null;
  }

  /** Gives the cart its owner in the session write that also stores the login. */
  @EventListener(InteractiveAuthenticationSuccessEvent.class)
  void loggedIn() {
    save(saved());
  }

  public boolean isStaff() {
    return request.isUserInRole("ADMIN");
  }

  /** Returns the users whose orders this session may use: the customer, and her guests. */
  public List<UserId> users() {
    List<UserId> linked = customerId().map(accounts::guestsOf).orElse(List.of());
    return Stream.concat(flow.users(saved()), linked.stream()).distinct().toList();
  }

  /**
   * Returns the customer and the guests with her email address, or else the session's only guest.
   */
  List<UserId> ownUsers() {
    Customer customer = customer();
    if (customer == null) {
      List<UserId> guests = users();
      return guests.size() == 1 ? guests : List.of();
    }
    return Stream.concat(Stream.of(customer.id()), accounts.guestsOf(customer.id()).stream())
        .toList();
  }

  /** Returns the current cart, after checking what has become of its order. */
  public Cart cart() {
    Cart cart = flow.refresh(saved(), customerId().orElse(null));
    Object stored = WebUtils.getSessionAttribute(request, CART);
    if (stored != null && !stored.equals(cart)) { // an unchanged cart must not undo another tab
      save(cart);
    }
    return cart;
  }

  /** Changes the items or the code. */
  public void changeCart(UnaryOperator<Checkout> change) {
    Cart cart = cart();
    save(cart.with(change.apply(cart.checkout())));
  }

  /** Starts another purchase. An unpaid order of the old cart stays until it expires. */
  void startCart() {
    save(saved().restart());
  }

  /** Returns the number of units for the page's header, without a query. */
  public long units() {
    return saved().checkout().items().stream().mapToLong(CheckoutItem::quantity).sum();
  }

  private Cart saved() {
    UserId customer = customerId().orElse(null);
    return WebUtils.getSessionAttribute(request, CART) instanceof Cart cart
        ? cart.usedBy(customer)
        : Cart.empty(customer);
  }

  private void save(Cart cart) {
    WebUtils.setSessionAttribute(request, CART, cart);
  }

  private Optional<UserId> customerId() {
    return Optional.ofNullable(customer()).map(Customer::id);
  }

  /** A checkout form that has not become an order. The guest id tells whose cart it belongs to. */
  private record Draft(String guestId, Contact contact) implements Serializable {}

  Optional<Contact> draft() {
    return WebUtils.getSessionAttribute(request, DRAFT) instanceof Draft draft
            && draft.guestId().equals(saved().guestId())
        ? Optional.of(draft.contact())
        : Optional.empty();
  }

  void keepDraft(Contact contact) {
    WebUtils.setSessionAttribute(request, DRAFT, new Draft(saved().guestId(), contact));
  }

  void dropDraft() {
    WebUtils.setSessionAttribute(request, DRAFT, null);
  }
}
