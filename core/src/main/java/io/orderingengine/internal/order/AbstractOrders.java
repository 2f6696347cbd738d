package io.orderingengine.internal.order;

import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.order.history.DetailsView;
import io.orderingengine.internal.order.history.OrderAccounts;
import io.orderingengine.internal.order.history.OrderHistories;
import io.orderingengine.internal.order.mapper.ChosenCoupon;
import io.orderingengine.internal.order.mapper.MetadataRows;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.spi.RowIds;
import io.orderingengine.support.MetadataText;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The methods that {@link EngineOrders} and {@link EngineUserOrders} share. Thread-safe. */
abstract class AbstractOrders {
  final OrderGateway calls;
  final CommandGateway gateway;

  AbstractOrders(OrderGateway calls) {
    this.calls = calls;
    gateway = calls.gateway();
  }

  private Outcome<Order> run(OrderId orderId, OrderOperation<Order> operation) {
    return calls.run(orderId, operation).map(calls.finder()::shown);
  }

  private Outcome<Order> run(OrderId orderId, OrderOperation<Order> operation, String key) {
    return calls.run(orderId, operation, key).map(calls.finder()::shown);
  }

  public final Outcome<Order> pay(OrderId orderId) {
    return run(orderId, OrderOperation.pay());
  }

  public final Outcome<Order> pay(OrderId orderId, String key) {
    return run(orderId, OrderOperation.pay(), key);
  }

  public final Outcome<Order> payFromBalance(OrderId orderId, Money amount) {
    Require.notNegative("amount", Require.present("amount", amount).amount());
    return run(orderId, OrderOperation.payFromBalance(amount));
  }

  public final Outcome<Order> applyCoupon(OrderId orderId, IssuedCouponId coupon) {
    return run(orderId, CouponOperations.apply(held(coupon)));
  }

  public final Outcome<Order> claimCoupon(OrderId orderId, CouponId coupon) {
    return run(orderId, CouponOperations.apply(claimed(coupon)));
  }

  public final Outcome<Order> payWithCoupon(OrderId orderId, IssuedCouponId coupon, String key) {
    return run(orderId, CouponOperations.pay(held(coupon)), key);
  }

  public final Outcome<Order> payWithCoupon(OrderId orderId, CouponId coupon, String key) {
    return run(orderId, CouponOperations.pay(claimed(coupon)), key);
  }

  private static ChosenCoupon.Choice held(IssuedCouponId coupon) {
    return new ChosenCoupon.Choice(Require.present("coupon", coupon), null);
  }

  private static ChosenCoupon.Choice claimed(CouponId coupon) {
    return new ChosenCoupon.Choice(null, Require.present("coupon", coupon));
  }

  public final Map<String, String> metadata(OrderId orderId) {
    return metadata(List.of(Require.present("orderId", orderId))).getOrDefault(orderId, Map.of());
  }

  public final Map<OrderId, Map<String, String>> metadata(Collection<OrderId> orderIds) {
    RowIds ids = OrderFinder.idsOf(orderIds);
    LongFunction<MetadataRows> found =
        gateway
            .reader()
            .read(queries -> MetadataRows.read(calls.finder().visible(ids, queries), queries));
    Map<OrderId, Map<String, String>> all = new LinkedHashMap<>();
    orderIds.forEach(id -> all.put(id, found.apply(id.value()).decode().entries()));
    return Collections.unmodifiableMap(all);
  }

  public final Outcome<Order> changeMetadata(
      OrderId orderId, Map<String, ? extends @Nullable String> changes) {
    Map<String, @Nullable String> copy = new HashMap<>();
    int values = 0;
    for (var change : Require.present("changes", changes).entrySet()) {
      MetadataText.requireKey(change.getKey());
      String value = change.getValue();
      if (value != null) {
        MetadataText.requireValue(change.getKey(), value);
        if (++values > Checkout.MAX_METADATA_KEYS) {
          throw MetadataText.tooMany(change.getKey(), Checkout.MAX_METADATA_KEYS);
        }
      }
      copy.put(change.getKey(), value);
    }
    return run(orderId, MetadataOperation.of(copy));
  }

  public final Outcome<Order> removeCoupon(OrderId orderId) {
    return run(orderId, OrderOperation.removeCoupon());
  }

  public final Outcome<Order> cancel(OrderId orderId) {
    return run(orderId, OrderOperation.cancel());
  }

  public final Outcome<Order> cancel(OrderId orderId, String key) {
    return run(orderId, OrderOperation.cancel(), key);
  }

  public final Optional<Order> find(OrderId orderId) {
    Require.present("orderId", orderId);
    return calls.finder().find(queries -> Optional.of(orderId.value()));
  }

  public Page<Order> page(OrderQuery query, PageRequest request) {
    return calls
        .finder()
        .pageOfStored(request, new OrderSearch(Require.present("query", query))::orders);
  }

  public final Map<OrderId, OrderDetails> details(Collection<OrderId> orderIds) {
    RowIds ids = OrderFinder.idsOf(orderIds);
    DetailsView view =
        calls.finder().caller() == null ? DetailsView.FOR_SHOP : DetailsView.FOR_CUSTOMER;
    Map<OrderId, OrderDetails> found = new HashMap<>();
    calls
        .finder()
        .loadAs(ids, view.selection(), (rows, order) -> rows.derive(() -> view.of(rows, order)))
        .forEach(details -> found.put(details.order().id(), details));
    return inSequence(orderIds, found);
  }

  boolean isVisible(OrderHistoryEntry entry) {
    return true;
  }

  /** Returns an entry as the caller may see it. */
  OrderHistoryEntry shown(OrderHistoryEntry entry) {
    return entry;
  }

  public final List<OrderHistoryEntry> history(OrderId orderId) {
    return calls
        .finder()
        .load(orderId, OrderHistories.WHOLE)
        .map(OrderHistories::of)
        .orElse(List.of())
        .stream()
        .filter(this::isVisible)
        .map(this::shown)
        .toList();
  }

  public final Optional<OrderAccount> account(OrderId orderId) {
    RowIds id = RowIds.of(Require.present("orderId", orderId).value());
    return gateway
        .reader()
        .read(
            queries ->
                OrderAccounts.read(calls.finder().visible(id, queries), this::isVisible, queries))
        .stream()
        .findAny();
  }

  static <V> Map<OrderId, V> inSequence(Collection<OrderId> orderIds, Map<OrderId, V> found) {
    Map<OrderId, V> ordered = new LinkedHashMap<>();
    orderIds.forEach(id -> ordered.computeIfAbsent(id, found::get));
    return Collections.unmodifiableMap(ordered);
  }
}
