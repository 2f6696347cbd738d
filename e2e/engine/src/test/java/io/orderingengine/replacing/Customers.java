package io.orderingengine.replacing;

import static io.orderingengine.replacing.Reconciliation.expect;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Quote;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends random carts, and repeats them with their keys. */
final class Customers {
  private final Trade trade;
  private final Books books;
  private final Orders orders;
  private final Set<String> seen;
  private final List<Request> requests = new ArrayList<>();
  private final Map<String, BookedOrder> results = new HashMap<>();

  private record Request(Cart cart, Replacing replacing, String key) {}

  /** Creates customers who add each kind of result to {@code seen}. */
  Customers(Trade trade, Set<String> seen) {
    this.trade = trade;
    this.seen = seen;
    books = trade.books;
    orders = trade.engine.orders();
  }

  void order() {
    UserId user = trade.any(books.deposits.keySet());
    BookedOrder old = trade.oneIn(5) ? null : namedOrder(user);
    UserId owner = null;
    if (trade.oneIn(3)) {
      old = orderOfAnother(user);
      owner = old == null || trade.oneIn(6) ? trade.any(books.deposits.keySet()) : old.user();
    }
    Cart cart = cart(user, old);
    int times = trade.oneIn(60) ? Checkout.MAX_REPLACEMENTS + 2 : 1;
    var replacing = new Replacing(old, owner, owner == null && trade.oneIn(2));
    for (int i = 0; i < times; i++) {
      var request = new Request(cart, replacing, trade.oneIn(3) ? null : "key-" + requests.size());
      if (request.key != null) {
        requests.add(request);
      }
      BookedOrder placed = send(request);
      if (placed == null) {
        return;
      }
      replacing = new Replacing(placed, owner == null ? null : user, replacing.evenIfPaid());
    }
  }

  /** Returns one of the user's live orders, or less often any order. */
  private BookedOrder namedOrder(UserId user) {
    return trade.any(
        trade.oneIn(3)
            ? books.orders
            : books.live(null).filter(order -> order.user().equals(user)).toList());
  }

  /** Returns another user's unpaid order, or less often any order of another user. */
  private BookedOrder orderOfAnother(UserId user) {
    boolean mayBeAny = trade.oneIn(3);
    return trade.any(
        books.orders.stream()
            .filter(order -> !order.user().equals(user) && (mayBeAny || order.due() > 0))
            .toList());
  }

  private Cart cart(UserId user, BookedOrder old) {
    List<Cart.Item> items = new ArrayList<>();
    Books.Article certain = trade.any(books.articles);
    for (Books.Article article : books.articles) {
      if (article == certain || trade.oneIn(4)) {
        Long price = trade.oneIn(3) ? Long.valueOf(trade.below(8) * 217L) : null;
        items.add(new Cart.Item(article, 1 + trade.below(3), price, extra(500), extra(99)));
      }
    }
    Books.Campaign campaign = trade.oneIn(2) ? trade.any(books.campaigns) : null;
    if (old != null && trade.oneIn(2)) {
      campaign = old.cart.campaign();
    }
    IssuedCouponId issued = campaign != null && trade.oneIn(3) ? campaign.ids().get(user) : null;
    long points = trade.oneIn(2) ? trade.below(1_500) : 0;
    return new Cart(user, items, campaign, issued, extra(300), extra(250), points, trade.oneIn(4));
  }

  private long extra(int bound) {
    return trade.oneIn(4) ? trade.below(bound) : 0;
  }

  /** Repeats a request, which may by now name its own result or another order. */
  void retry() {
    Request first = trade.any(requests);
    if (first == null) {
      return;
    }
    BookedOrder result = results.get(first.key);
    BookedOrder named =
        trade.any(Arrays.asList(first.replacing.order(), result, trade.any(books.orders)));
    Replacing replacing = first.replacing.withOrder(named);
    if (named != null && replacing.owner() != null && trade.oneIn(2)) {
      replacing = new Replacing(named, named.user(), /* evenIfPaid= */ false);
    }
    var again = new Request(first.cart, replacing, first.key);
    if (result == null) {
      var unused = send(again);
      return;
    }
    String rejection = null;
    if (named != null && named != result && !replacing.findsOrder(first.cart)) {
      rejection = "ORDER_NOT_FOUND";
    } else if (named != null && named != result && named.isLive()) {
      rejection = "KEY_REUSED";
    }
    Outcome<Order> outcome = call(again);
    if (trade.call(describe(again), outcome, rejection)) {
      expect("the replay flag", outcome.wasReplayed(), true);
      expect("the replayed order", outcome.orElseThrow().id(), result.id);
    }
    seen.add(prefix(again) + (rejection == null ? "replay" : rejection));
  }

  /** Quotes and sends a request whose key is unused. Returns the new order, or null. */
  private BookedOrder send(Request request) {
    Cart cart = request.cart;
    BookedOrder old = request.replacing.order();
    Checkout checkout = request.replacing.addTo(cart.toCheckout());
    Optional<Order> before = Optional.ofNullable(old).flatMap(order -> orders.find(order.id));
    Quote quote = cart.isCheckout() ? orders.quote(checkout) : orders.quotePlace(checkout);
    Outcome<Order> outcome = call(request);
    String rejection = books.rejection(cart, request.replacing, trade.now());
    boolean isAccepted = trade.call(describe(request), outcome, rejection);
    expect("the quote's problem", quote.problems().stream().findFirst(), outcome.rejection());
    if (old != null) {
      String result = isAccepted ? "replacing " + before.orElseThrow().state() : rejection;
      seen.add(prefix(request) + result);
      noteCode(request, rejection);
      if (isAccepted && old.isLive() && books.erased.contains(old.user())) {
        seen.add(prefix(request) + "erased owner");
      }
    }
    if (old != null && !(isAccepted && old.isLive())) {
      expect("the untouched order", orders.find(old.id), before);
    }
    if (!isAccepted) {
      compareFacts(outcome.rejection().orElseThrow(), old);
      return null;
    }
    expect("the replay flag", outcome.wasReplayed(), false);
    BookedOrder booked = books.add(cart, old, outcome.orElseThrow(), trade.now());
    compareQuote(quote, outcome.orElseThrow(), booked);
    results.put(request.key, booked);
    return booked;
  }

  private static String prefix(Request request) {
    BookedOrder old = request.replacing.order();
    boolean changesUser =
        old != null && request.replacing.owner() != null && !old.user().equals(request.cart.user());
    return changesUser ? "other user: " : "";
  }

  /** Records the result of a cart that asks for the old order's code when no other is left. */
  private void noteCode(Request request, String rejection) {
    Books.Campaign campaign = request.cart.campaign();
    if (campaign != null
        && campaign.remaining() == 0
        && request.replacing.order().hasClaimed(campaign)) {
      seen.add(prefix(request) + "last code " + (rejection == null ? "passes" : rejection));
    }
  }

  private void compareFacts(Rejection rejection, BookedOrder old) {
    if (rejection instanceof AlreadyReplaced replaced) {
      expect("the successor", replaced, new AlreadyReplaced(old.id, old.successor.id));
    } else if (rejection instanceof NotReplaceable refusal) {
      expect("the state", refusal.state(), orders.find(old.id).orElseThrow().state());
    }
  }

  private static void compareQuote(Quote quote, Order order, BookedOrder booked) {
    expect("the quoted price", quote.paymentAmount(), booked.price);
    expect("the quoted discount", quote.discountAmount(), booked.discount);
    expect("the quoted coupon", quote.couponDiscount(), booked.cart.couponDiscount());
    expect("the quoted balance payment", quote.fromBalance(), booked.fromBalance);
    expect("the quoted amount due", quote.fromProvider(), booked.due());
    long worth = booked.lines.stream().mapToLong(line -> line.worth).sum();
    expect("the sum of the lines", order.paymentAmount(), worth + booked.cart.fee());
    for (int i = 0; i < booked.lines.size(); i++) {
      long unitPrice = booked.cart.items().get(i).unitPrice();
      expect("the unit price", order.items().get(i).unitPrice(), unitPrice);
      expect("the quoted line", quote.lines().get(i).paymentAmount(), booked.lines.get(i).worth);
    }
  }

  private Outcome<Order> call(Request request) {
    Checkout cart = request.replacing.addTo(request.cart.toCheckout());
    if (request.cart.isCheckout()) {
      return request.key == null ? orders.checkout(cart) : orders.checkout(cart, request.key);
    }
    return request.key == null ? orders.place(cart) : orders.place(cart, request.key);
  }

  private static String describe(Request request) {
    return "%s %s, evenIfPaid=%s, key=%s"
        .formatted(
            request.cart.isCheckout() ? "checkout" : "place",
            request.replacing.addTo(request.cart.toCheckout()),
            request.replacing.evenIfPaid(),
            request.key);
  }
}
