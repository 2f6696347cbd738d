package io.orderingengine.examples.shop.storefront;

import static io.orderingengine.order.OrderState.AWAITING_PAYMENT;
import static io.orderingengine.order.OrderState.AWAITING_SHIPMENT;
import static io.orderingengine.order.OrderState.CANCELLED;
import static io.orderingengine.order.OrderState.EXPIRED;
import static io.orderingengine.order.OrderState.ON_HOLD;
import static io.orderingengine.order.OrderState.PAYMENT_REVERSED;
import static io.orderingengine.order.OrderState.REFUNDED;
import static io.orderingengine.order.OrderState.SHIPPED;
import static io.orderingengine.order.OrderState.SHIPPED_UNPAID;
import static io.orderingengine.order.OrderState.TOPPED_UP;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Edit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ResponseStatusException;

/**
 * Shows, cancels and corrects a customer's own orders, including those that she placed as a guest.
 */
@Component
public final class MyOrders {
  static final PageRequest FIRST_PAGE = PageRequest.newestFirst(10);

  private static final DateTimeFormatter DEADLINE =
      DateTimeFormatter.ofPattern("MMM d, HH:mm 'UTC'", Locale.US).withZone(ZoneOffset.UTC);

  /** A replaced order is a cancelled order, so this query leaves it out before the paging. */
  private static final OrderQuery CURRENT =
      OrderQuery.all()
          .inState(
              AWAITING_PAYMENT,
              AWAITING_SHIPMENT,
              ON_HOLD,
              SHIPPED_UNPAID,
              SHIPPED,
              PAYMENT_REVERSED,
              REFUNDED,
              TOPPED_UP);

  private static final OrderQuery ENDED = OrderQuery.all().inState(CANCELLED, EXPIRED);

  private final OrderingEngine engine;

  MyOrders(OrderingEngine engine) {
    this.engine = engine;
  }

  /** Returns the current or the cancelled orders, by merging one page of each user. */
  Page<OrderDetails> page(List<UserId> users, boolean isCancelled, @Nullable Position after) {
    PageRequest request = after == null ? FIRST_PAGE : FIRST_PAGE.after(after);
    List<Order> all = new ArrayList<>();
    boolean hasMore = false;
    for (UserId user : users) {
      Page<Order> page = engine.orders().forUser(user).page(isCancelled ? ENDED : CURRENT, request);
      all.addAll(page.items());
      hasMore |= page.next().isPresent();
    }
    all.sort(Comparator.comparing(MyOrders::position).reversed());
    List<Order> shown = all.subList(0, Math.min(all.size(), request.size()));
    Optional<PageRequest> next =
        hasMore || all.size() > shown.size()
            ? Optional.of(request.after(position(shown.get(shown.size() - 1))))
            : Optional.empty();
    return new Page<>(details(shown), next);
  }

  private static Position position(Order order) {
    return new Position(order.createdAt(), order.id().value());
  }

  private List<OrderDetails> details(List<Order> orders) {
    Map<OrderId, OrderDetails> found = new HashMap<>();
    orders.stream()
        .collect(groupingBy(Order::userId, mapping(Order::id, toList())))
        .forEach((user, ids) -> found.putAll(engine.orders().forUser(user).details(ids)));
    return orders.stream().map(order -> Objects.requireNonNull(found.get(order.id()))).toList();
  }

  /** Reads the order again, with everything that its page shows. */
  OrderDetails details(Order order) {
    return own(order).details(order.id()).orElseThrow();
  }

  /** Returns the delivery address in one line. Templates call it as {@code @myOrders}. */
  public String address(OrderDetails details) {
    return Contact.of(details.metadata()).line();
  }

  /** Names the units that an edit removes. */
  public String removed(Edit edit, Order order) {
    Map<ProductOptionId, String> names = new HashMap<>();
    order.items().forEach(item -> names.put(item.optionId(), String.valueOf(item.name())));
    return edit.removed().stream()
        .map(units -> units.quantity() + " × " + names.get(units.optionId()))
        .collect(Collectors.joining(", "));
  }

  /** Returns the payment deadline in UTC, because the server does not know the customer's zone. */
  public String deadline(Order order) {
    return DEADLINE.format(Objects.requireNonNull(order.expiresAt()));
  }

  void dropEdit(Order order) {
    engine.orders().dropEdit(order.id()).orElseThrow();
  }

  /**
   * Returns an order of these users, or responds with 404. The other methods rely on this check.
   */
  public Order find(List<UserId> users, OrderId id) {
    return findIfOwn(users, id)
        .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
  }

  Optional<Order> findIfOwn(List<UserId> users, OrderId id) {
    return engine.orders().find(id).filter(order -> users.contains(order.userId()));
  }

  /** Reads the history first, so that a refund that is sent meanwhile does not count twice. */
  PaymentSummary payments(Order order) {
    return PaymentSummary.of(own(order).history(order.id()), pendingRefunds(order));
  }

  /** Returns the order's state in a customer's words. */
  public String state(OrderDetails details) {
    Order order = details.order();
    if (details.successor() != null) {
      return "Replaced";
    }
    if (order.state() == REFUNDED && pendingRefunds(order).isPositive()) {
      return "To be refunded";
    }
    return StringUtils.capitalize(order.state().name().replace('_', ' ').toLowerCase(Locale.ROOT));
  }

  private Money pendingRefunds(Order order) {
    return engine.payments().pendingRefunds(order.id()).stream()
        .map(PendingRefund::amount)
        .reduce(Money.ZERO, Money::plus);
  }

  /** Cancels the order. The key makes the second request of a double click a replay. */
  void cancel(Order order) {
    if (order.status() == OrderStatus.CANCELLED) {
      return;
    }
    if (!mayCancel(order)) {
      throw new CustomerException("This order can no longer be cancelled.");
    }
    UserOrders unchanged = engine.orders().ifVersion(order.version()).forUser(order.userId());
    unchanged.cancel(order.id(), order.id() + "/cancel").orElseThrow();
  }

  /** Returns whether money is due, which a correction or a chargeback can cause at any time. */
  public static boolean mayPay(Order order) {
    return order.toPay().isPositive()
        && order.status() != OrderStatus.CANCELLED
        && !paysOnDelivery(order);
  }

  /** Returns whether the courier collects the money, so that a card would pay it twice. */
  public static boolean paysOnDelivery(Order order) {
    return order.status() == OrderStatus.PLACED
        && order.expiresAt() == null
        && order.termDays() == null;
  }

  // tag::mayCancel[]
  /**
   * Returns false for an order without units, because a cancellation would only refund what the
   * shop has chosen to keep.
   */
  public static boolean mayCancel(Order order) {
    return order.canCancel() && order.items().stream().anyMatch(item -> item.toShip() > 0);
  }

  // end::mayCancel[]

  /** Changes only the address, and only if nothing has shipped by the time of the commit. */
  void changeAddress(Order order, Contact contact) {
    // tag::address[]
    if (!order.canCancel()) { // a parcel has left
      throw new CustomerException("The address of this order can no longer be changed.");
    }
    UserOrders unchanged = engine.orders().ifVersion(order.version()).forUser(order.userId());
    unchanged.changeMetadata(order.id(), contact.address()).orElseThrow();
    // end::address[]
  }

  private UserOrders own(Order order) {
    return engine.orders().forUser(order.userId());
  }
}
