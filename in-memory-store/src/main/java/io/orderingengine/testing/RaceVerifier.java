package io.orderingengine.testing;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.user.User;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies the result of a concurrency test: the stored orders or coupons must match those that the
 * buyers received.
 *
 * @param returnedOrders the orders that were returned to the buyers
 */
record RaceVerifier(OrderingEngine engine, List<User> buyers, List<Order> returnedOrders) {
  private static final int MAX_SHOWN = 20;

  /**
   * Checks that the audit is clean, and that the buyers' stored orders match {@code
   * returnedOrders}.
   *
   * @throws AssertionError if a check fails
   */
  void check() {
    requireNone(
        engine,
        "orders",
        Stream.concat(returnedOrders.stream().flatMap(this::differences), unexpectedOrders()));
  }

  /**
   * Checks that the audit is clean, and that the users' stored coupons match {@code returned}.
   *
   * @throws AssertionError if a check fails
   */
  static void checkCoupons(OrderingEngine engine, List<User> users, List<IssuedCoupon> returned) {
    Coupons coupons = engine.coupons();
    Set<IssuedCouponId> returnedIds = new HashSet<>();
    List<String> problems = new ArrayList<>();
    for (IssuedCoupon coupon : returned) {
      if (!returnedIds.add(coupon.id())) {
        problems.add("coupon %s was returned more than once".formatted(coupon.id()));
      }
      if (!coupons
          .findIssued(coupon.id())
          .map(RaceVerifier::immutableFields)
          .equals(Optional.of(immutableFields(coupon)))) {
        problems.add("%s was returned, but is not stored".formatted(coupon));
      }
    }
    Stream<String> unexpected =
        users.stream()
            .flatMap(
                user ->
                    Page.stream(
                        PageRequest.oldestFirst(100), page -> coupons.issuedTo(user.id(), page)))
            .filter(held -> !returnedIds.contains(held.id()))
            .map(
                held ->
                    "coupon %s of user %s is stored, but no call returned it"
                        .formatted(held.id(), held.userId()));
    requireNone(engine, "coupons", Stream.concat(problems.stream(), unexpected));
  }

  static void checkAudit(OrderingEngine engine) {
    requireNone(engine, "values", Stream.empty());
  }

  private static void requireNone(OrderingEngine engine, String what, Stream<String> errors) {
    List<String> problems =
        Stream.concat(engine.audit().drifts().stream().map(Drift::toString), errors).toList();
    if (!problems.isEmpty()) {
      String shown = problems.stream().limit(MAX_SHOWN).collect(Collectors.joining("\n- "));
      throw new AssertionError(
          "the store does not match the returned %s (errors: %d)\n- %s"
              .formatted(what, problems.size(), shown));
    }
  }

  private Stream<String> differences(Order order) {
    return engine
        .orders()
        .find(order.id())
        .map(stored -> isSame(order, stored) ? Stream.<String>of() : difference(order, stored))
        .orElseGet(
            () -> Stream.of("order %s was returned, but is not stored".formatted(order.id())));
  }

  private static Stream<String> difference(Order order, Order stored) {
    return Stream.of(
        "order %s was returned as %s, but is stored as %s".formatted(order.id(), order, stored));
  }

  /**
   * Compares an order that a buyer received with the stored order. If the stored order has been
   * updated since, compares only the immutable fields.
   */
  private static boolean isSame(Order order, Order stored) {
    return stored.version() > order.version()
        ? immutableFields(stored).equals(immutableFields(order))
        : stored.equals(order);
  }

  private static List<Object> immutableFields(Order order) {
    return List.of(order.userId(), order.createdAt(), order.totalAmount(), order.discountAmount());
  }

  private static List<Object> immutableFields(IssuedCoupon coupon) {
    return List.of(coupon.userId(), coupon.couponId(), coupon.createdAt());
  }

  private Stream<String> unexpectedOrders() {
    Set<OrderId> returnedIds = returnedOrders.stream().map(Order::id).collect(Collectors.toSet());
    return buyers.stream()
        .flatMap(buyer -> Page.stream(PageRequest.oldestFirst(100), page -> orders(buyer, page)))
        .filter(order -> !returnedIds.contains(order.id()))
        .map(
            order ->
                "order %s of user %s is stored, but no purchase returned it"
                    .formatted(order.id(), order.userId()));
  }

  private Page<Order> orders(User buyer, PageRequest request) {
    return engine.orders().page(OrderQuery.all().ofUser(buyer.id()), request);
  }
}
