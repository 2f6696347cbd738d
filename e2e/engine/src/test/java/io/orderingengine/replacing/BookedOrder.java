package io.orderingengine.replacing;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.report.Amounts;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One order in the {@link Books}. */
final class BookedOrder {
  final OrderId id;
  final Cart cart;
  final long price;
  final long discount;
  final List<Line> lines = new ArrayList<>();
  final List<String> events = new ArrayList<>();
  OrderStatus status = OrderStatus.PLACED;
  boolean hasShipped;
  BookedOrder predecessor;
  BookedOrder successor;

  /** Null once the order is accepted unpaid. */
  Instant deadline;

  /** The money that the order holds now. */
  long fromBalance;

  long fromCard;

  /** All card payments that were recorded, including those that must be refunded. */
  long received;

  /** What the order held when it became paid, or null. */
  Amounts sale;

  /** An item, whose worth is its part of the order's price. */
  static final class Line {
    final Books.Article article;
    final long quantity;
    final long worth;
    long toShip;
    long withCustomer;
    long refundedAmount;

    Line(Cart.Item item, long discountShare) {
      article = item.article();
      quantity = item.quantity();
      worth = item.goods() + item.charge() - discountShare;
      toShip = quantity;
    }

    long units() {
      return toShip + withCustomer;
    }
  }

  BookedOrder(Cart cart, Order placed, Instant deadline) {
    this.cart = cart;
    this.deadline = deadline;
    id = placed.id();
    price = cart.price();
    discount = cart.allDiscounts();
    fromBalance = cart.fromBalance();
    for (int i = 0; i < cart.items().size(); i++) {
      lines.add(new Line(cart.items().get(i), placed.items().get(i).discountShare().amount()));
    }
    if (due() > 0) {
      events.add("ORDER_PLACED");
    }
  }

  UserId user() {
    return cart.user();
  }

  boolean isLive() {
    return status != OrderStatus.CANCELLED;
  }

  /** Returns whether cancelling this order would make the coupon available to everybody. */
  boolean hasClaimed(Books.Campaign campaign) {
    return isLive()
        && campaign.equals(cart.campaign())
        && campaign.holders().get(user()) == Books.Holding.CLAIMED;
  }

  boolean isOverdue(Instant now) {
    return status == OrderStatus.PLACED && deadline != null && now.isAfter(deadline);
  }

  long due() {
    return status == OrderStatus.PLACED ? price - fromBalance - fromCard : 0;
  }

  long units(Books.Article article) {
    return lines.stream().filter(line -> line.article == article).mapToLong(Line::units).sum();
  }

  /** Returns how many replacements in a row have led to this order. */
  int replacements() {
    return predecessor == null ? 0 : predecessor.replacements() + 1;
  }

  Amounts held() {
    return new Amounts(Money.of(fromBalance), Money.of(fromCard));
  }

  void receive(long amount) {
    received += amount;
    fromCard += Math.min(amount, due());
    settle();
  }

  /** Makes the order paid if nothing is due. */
  void settle() {
    if (status == OrderStatus.PLACED && due() == 0) {
      status = OrderStatus.PAID;
      sale = held();
      events.add("ORDER_PAID");
      if (cart.campaign() != null) {
        cart.campaign().holders().put(user(), Books.Holding.OWNED);
      }
    }
  }

  void refund(long amount) {
    long toCard = Math.min(amount, fromCard);
    fromCard -= toCard;
    fromBalance -= amount - toCard;
    events.add("ORDER_REFUNDED");
  }

  void cancel(String event) {
    status = OrderStatus.CANCELLED;
    fromBalance = 0;
    fromCard = 0;
    lines.forEach(line -> line.toShip = 0);
    events.add(event);
    if (cart.campaign() != null) {
      cart.campaign().holders().remove(user(), Books.Holding.CLAIMED);
    }
  }
}
