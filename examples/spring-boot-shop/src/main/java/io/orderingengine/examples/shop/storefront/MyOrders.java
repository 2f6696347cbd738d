package io.orderingengine.examples.shop.storefront;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static io.orderingengine.order.OrderState.EXPIRED;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.REFUNDED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.OrderState.SHIPPED_UNPAID;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderTax;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Shows, pays, cancels and corrects a customer's own orders. */
@Component
final class MyOrders {
  static final PageRequest FIRST_PAGE = PageRequest.newestFirst(10);

  /** A replaced order is a cancelled order, so this query leaves it out before the paging. */
  private static final OrderQuery CURRENT =
      OrderQuery.all()
          .inState(
              AWAITING_PAYMENT,
              AWAITING_SHIPMENT,
              SHIPPED_UNPAID,
              SHIPPED,
              PAYMENT_REVERSED,
              REFUNDED);

  private static final OrderQuery ENDED = OrderQuery.all().inState(CANCELLED, EXPIRED);

  private final OrderingEngine engine;
  private final CardProvider cards;

  MyOrders(OrderingEngine engine, CardProvider cards) {
    this.engine = engine;
    this.cards = cards;
  }

  /** An order with its metadata, and the order that has replaced it, if any. */
  record Entry(Order order, Map<String, String> metadata, @Nullable OrderId successor) {
    public Address address() {
      return Address.of(metadata);
    }

    /** Returns whether points have paid the order, and nothing has shipped. */
    public boolean canChange() {
      return order.canCancel()
          && order.state() == AWAITING_SHIPMENT
          && !order.heldFromProviders().isPositive();
    }
  }

  /** Returns a page of the current or the cancelled orders, in three calls. */
  Page<Entry> page(UserId user, boolean isCancelled, PageRequest request) {
    Page<Order> page = engine.orders().forUser(user).page(isCancelled ? ENDED : CURRENT, request);
    return new Page<>(entries(user, page.items()), page.next());
  }

  List<Entry> entries(UserId user, List<Order> orders) {
    UserOrders own = engine.orders().forUser(user);
    List<OrderId> ids = orders.stream().map(Order::id).toList();
    Map<OrderId, Map<String, String>> metadata = own.metadata(ids);
    Map<OrderId, OrderId> successors = own.successors(ids);
    return orders.stream()
        .map(
            order ->
                new Entry(
                    order, metadata.getOrDefault(order.id(), Map.of()), successors.get(order.id())))
        .toList();
  }

  /** Returns the order only if it is this user's. The other methods rely on that check. */
  Optional<Order> find(UserId user, OrderId id) {
    return engine.orders().forUser(user).find(id);
  }

  List<ItemizedRefund> creditNotes(Order order) {
    return own(order).refunds(order.id());
  }

  /** Returns the tax of the order and of its credit notes, or null if its cart had no rates. */
  @Nullable OrderTax tax(Order order) {
    return own(order).taxes(List.of(order.id())).get(order.id());
  }

  Money points(UserId user) {
    return engine.balances().find(user).orElseThrow().amount();
  }

  /** Charges a card. If another tab replaces the order meanwhile, the engine refunds the card. */
  void payByCard(Order order, String card) {
    if (order.state() == AWAITING_PAYMENT) {
      String payment =
          cards
              .tryCharge(card, order.toPay(), "order-" + order.id() + "-" + card)
              .orElseThrow(() -> new CustomerException("Your card was declined. Try another one."));
      engine
          .payments()
          .record(order.id(), PaymentEvent.received(payment, order.toPay()))
          .orElseThrow();
    }
  }

  void payWithPoints(Order order) {
    if (order.state() == AWAITING_PAYMENT) {
      own(order).pay(order.id(), "points-" + order.id()).orElseThrow();
    }
  }

  void cancel(Order order) {
    own(order).cancel(order.id()).orElseThrow();
  }

  /** Changes only the address, and only if nothing has shipped by the time of the commit. */
  void changeAddress(Order order, Address address) {
    if (!order.canCancel()) {
      throw new CustomerException("The address of this order can no longer be changed.");
    }
    UserOrders unchanged = engine.orders().ifVersion(order.version()).forUser(order.userId());
    unchanged.changeMetadata(order.id(), address.metadata()).orElseThrow();
  }

  private UserOrders own(Order order) {
    return engine.orders().forUser(order.userId());
  }
}
