package io.orderingengine.replacing;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the shop must contain, according to the Javadoc alone. Stock, balances and purchase limits
 * are sums over the orders that are not cancelled, so the books cannot lose a unit or an amount.
 */
final class Books {
  final Map<UserId, Long> deposits = new LinkedHashMap<>();
  final Set<UserId> erased = new HashSet<>();
  final List<Article> articles = new ArrayList<>();
  final List<Campaign> campaigns = new ArrayList<>();
  final List<BookedOrder> orders = new ArrayList<>();

  /** A product with one option. */
  static final class Article {
    final ProductOptionId id;
    final String name;
    final boolean isLimited;
    long price;
    long supplied;

    Article(ProductOptionId id, String name, boolean isLimited) {
      this.id = id;
      this.name = name;
      this.isLimited = isLimited;
    }
  }

  /** A coupon, and the users who hold it. */
  record Campaign(
      CouponId id, NewCoupon terms, Map<UserId, Holding> holders, Map<UserId, IssuedCouponId> ids) {
    long remaining() {
      return terms.quantity() - holders.size();
    }

    boolean hasEnded(Instant now) {
      return terms.usableUntil() != null && !now.isBefore(terms.usableUntil());
    }

    boolean isOpen(Instant now) {
      return !hasEnded(now) && (terms.issueUntil() == null || now.isBefore(terms.issueUntil()));
    }
  }

  /** Whether a user keeps a coupon when its order is cancelled. */
  enum Holding {
    CLAIMED,
    OWNED
  }

  /** Returns the orders that hold units, money or a coupon once {@code replaced} is cancelled. */
  Stream<BookedOrder> live(BookedOrder replaced) {
    return orders.stream().filter(order -> order.isLive() && order != replaced);
  }

  long stock(Article article, BookedOrder replaced) {
    return article.supplied - live(replaced).mapToLong(order -> order.units(article)).sum();
  }

  long balance(UserId user, BookedOrder replaced) {
    return deposits.get(user) - liveOf(user, replaced).mapToLong(order -> order.fromBalance).sum();
  }

  /** Returns how many more units of the limited articles the user may buy. */
  long allowance(UserId user, BookedOrder replaced) {
    return Trade.LIMIT
        - liveOf(user, replaced)
            .flatMap(order -> order.lines.stream())
            .filter(line -> line.article.isLimited)
            .mapToLong(BookedOrder.Line::units)
            .sum();
  }

  boolean isUsed(Campaign campaign, UserId user, BookedOrder replaced) {
    return liveOf(user, replaced).anyMatch(order -> campaign.equals(order.cart.campaign()));
  }

  private Stream<BookedOrder> liveOf(UserId user, BookedOrder replaced) {
    return live(replaced).filter(order -> order.user().equals(user));
  }

  /** Returns the code of the rejection that a cart must get, or null. */
  String rejection(Cart cart, Replacing replacing, Instant now) {
    BookedOrder old = replacing.order();
    String refusal = old == null ? null : refusal(cart, replacing);
    if (refusal != null) {
      return refusal;
    }
    if (cart.items().stream().anyMatch(item -> item.quantity() > stock(item.article(), old))) {
      return "OUT_OF_STOCK";
    }
    if (cart.limitedUnits() > allowance(cart.user(), old)) {
      return "CUSTOMER_LIMIT_REACHED";
    }
    String couponProblem = cart.campaign() == null ? null : couponProblem(cart, old, now);
    if (couponProblem != null) {
      return couponProblem;
    }
    return cart.fromBalance() > balance(cart.user(), old) ? "INSUFFICIENT_BALANCE" : null;
  }

  private static String refusal(Cart cart, Replacing replacing) {
    BookedOrder old = replacing.order();
    if (!replacing.findsOrder(cart)) {
      return "ORDER_NOT_FOUND";
    }
    if (!old.isLive()) {
      return old.successor == null ? null : "ALREADY_REPLACED";
    }
    boolean isConfirmed =
        old.status == OrderStatus.PAID ? !replacing.evenIfPaid() : old.deadline == null;
    if (isConfirmed || old.hasShipped || old.received > 0) {
      return "NOT_REPLACEABLE";
    }
    return !cart.isCheckout() && old.replacements() >= Checkout.MAX_REPLACEMENTS
        ? "TOO_MANY_REPLACEMENTS"
        : null;
  }

  private String couponProblem(Cart cart, BookedOrder old, Instant now) {
    Campaign campaign = cart.campaign();
    if (!campaign.holders().containsKey(cart.user())) {
      if (cart.issued() != null) {
        return "COUPON_ALREADY_USED"; // a claim that its order has given up
      }
      if (!campaign.isOpen(now)) {
        return "COUPON_NOT_OPEN";
      }
      if (campaign.remaining() == 0 && (old == null || !old.hasClaimed(campaign))) {
        return "COUPON_SOLD_OUT";
      }
    }
    if (isUsed(campaign, cart.user(), old)) {
      return "COUPON_ALREADY_USED";
    }
    if (campaign.hasEnded(now)) {
      return "COUPON_EXPIRED";
    }
    return cart.beforeCoupon() < campaign.terms().terms().minimumOrder().amount()
        ? "BELOW_MINIMUM_ORDER"
        : null;
  }

  /** Books an accepted cart. Takes only the ids and the lines' shares of the discount from it. */
  BookedOrder add(Cart cart, BookedOrder old, Order placed, Instant now) {
    var order = new BookedOrder(cart, placed, now.plus(Trade.PAY_WITHIN));
    Campaign campaign = cart.campaign();
    Holding held = campaign == null ? null : campaign.holders().get(cart.user());
    if (old != null && old.isLive()) {
      old.cancel("ORDER_CANCELLED REPLACED");
      old.successor = order;
      order.predecessor = old;
    }
    if (campaign != null) {
      campaign.holders().put(cart.user(), held == null ? Holding.CLAIMED : held);
      campaign.ids().put(cart.user(), placed.issuedCouponId());
    }
    orders.add(order);
    order.settle();
    return order;
  }
}
