package io.orderingengine.replacing;

import static io.orderingengine.replacing.Reconciliation.expect;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;

/** Makes the random calls that change an order after it is placed, and supplies the shop. */
final class Staff {
  private final Trade trade;
  private final Books books;
  private final Orders orders;
  private final Payments payments;

  Staff(Trade trade) {
    this.trade = trade;
    books = trade.books;
    orders = trade.engine.orders();
    payments = trade.engine.payments();
  }

  /** Opens or completes a card payment, or delivers a webhook, which may be late or repeated. */
  void handleCard() {
    var refund = trade.any(trade.provider.refunds);
    if (refund != null && trade.oneIn(6)) {
      record(refund.getKey(), refund.getValue());
      return;
    }
    CardProvider.Card card = trade.oneIn(2) ? trade.any(trade.provider.cards) : openCard();
    if (card == null) {
      return;
    }
    if (card.amount == 0 && !card.isClosed && !trade.oneIn(3)) {
      long due = card.order.due();
      card.amount = due > 0 && !trade.oneIn(3) ? due : 1 + trade.below(900);
      trade.log.add("the customer pays " + card.amount + " with " + card.id);
    }
    if (card.amount > 0 && !trade.oneIn(3)) {
      record(card.order.id, card.receipt());
      card.book();
    }
  }

  private CardProvider.Card openCard() {
    BookedOrder order = trade.any(trade.oneIn(4) ? books.orders : books.live(null).toList());
    if (order == null) {
      return null;
    }
    CardProvider.Card card = trade.provider.begin(order);
    trade.call("open " + card.id + " for " + order.id, payments.open(order.id, card.id), null);
    return card;
  }

  private void record(OrderId order, PaymentEvent event) {
    trade.call("record " + event + " for " + order, payments.record(order, event), null);
  }

  void handleOrder() {
    BookedOrder order = trade.any(books.live(null).toList());
    if (order == null) {
      return;
    }
    BookedOrder.Line line = trade.any(order.lines);
    if (trade.oneIn(4)) {
      cancel(order);
    } else if (order.status == OrderStatus.PAID && line.units() > 0 && trade.oneIn(2)) {
      refundUnit(order, line);
    } else if ((order.status == OrderStatus.PAID || order.deadline == null) && trade.oneIn(2)) {
      shipUnit(order, line);
    } else if (order.status == OrderStatus.PLACED && !order.isOverdue(trade.now())) {
      confirm(order);
    }
  }

  private void cancel(BookedOrder order) {
    String rejection = order.hasShipped ? "ALREADY_SHIPPED" : null;
    if (trade.call("cancel " + order.id, orders.cancel(order.id), rejection)) {
      order.cancel("ORDER_CANCELLED");
    }
  }

  private void confirm(BookedOrder order) {
    if (order.deadline != null && trade.oneIn(3)) {
      trade.call("acceptUnpaid " + order.id, orders.acceptUnpaid(order.id), null);
      order.deadline = null;
      order.events.add("ORDER_ACCEPTED");
      return;
    }
    String rejection =
        books.balance(order.user(), order) < order.price ? "INSUFFICIENT_BALANCE" : null;
    if (trade.call("pay " + order.id, orders.pay(order.id), rejection)) {
      order.fromBalance = order.price;
      order.fromCard = 0;
      order.settle();
    }
  }

  private void shipUnit(BookedOrder order, BookedOrder.Line line) {
    if (line.toShip > 0) {
      var parcel = NewShipment.of(line.article.id, 1);
      String key = "parcel-" + trade.log.size();
      trade.call("ship " + parcel + " of " + order.id, orders.ship(order.id, parcel, key), null);
      line.toShip--;
      line.withCustomer++;
      order.hasShipped = true;
    }
  }

  /** Lets the engine round a unit's refund, if the line's refunds add up to its worth. */
  private void refundUnit(BookedOrder order, BookedOrder.Line line) {
    ReturnedItem unit = ReturnedItem.toStock(line.article.id, 1);
    if (line.withCustomer > 0) {
      unit = unit.fromCustomer();
      line.withCustomer--;
    } else {
      unit = unit.neverShipped();
      line.toShip--;
    }
    Outcome<Refund> outcome = orders.refundItems(order.id, List.of(unit));
    trade.call("refundItems " + unit + " of " + order.id, outcome, null);
    long amount = outcome.orElseThrow().amount().amount();
    line.refundedAmount += amount;
    long exact = line.worth * (line.quantity - line.units()) / line.quantity;
    long rounding = Math.abs(line.refundedAmount - exact);
    expect("a fair refund of " + amount, rounding <= line.units(), true);
    order.refund(amount);
  }

  /** Adds money, units or a held coupon, changes a price, or erases a user. */
  void supply() {
    UserId user = trade.any(books.deposits.keySet());
    Books.Article article = trade.any(books.articles);
    Books.Campaign campaign = trade.any(books.campaigns);
    Catalog catalog = trade.engine.catalog();
    if (trade.oneIn(4)) {
      trade.call("topUp " + user, trade.engine.balances().topUp(user, Money.of(2_000)), null);
      books.deposits.merge(user, 2_000L, Long::sum);
    } else if (trade.oneIn(4)) {
      trade.call("add 2 of " + article.id, catalog.adjustStock(article.id, 2), null);
      article.supplied += 2;
    } else if (trade.oneIn(3)) {
      article.price += 37;
      Money price = Money.of(article.price);
      trade.call(article.id + " costs " + price, catalog.changePrice(article.id, price), null);
    } else if (trade.oneIn(3)) {
      trade.call("erase " + user, trade.engine.users().erase(user), null);
      books.erased.add(user);
    } else if (campaign.isOpen(trade.now())) {
      Outcome<IssuedCoupon> outcome = trade.engine.coupons().issue(campaign.id(), user);
      String soldOut = campaign.remaining() == 0 ? "COUPON_SOLD_OUT" : null;
      String rejection = campaign.holders().containsKey(user) ? "COUPON_ALREADY_ISSUED" : soldOut;
      if (trade.call("issue " + campaign.id() + " to " + user, outcome, rejection)) {
        campaign.holders().put(user, Books.Holding.OWNED);
        campaign.ids().put(user, outcome.orElseThrow().id());
      }
    }
  }
}
