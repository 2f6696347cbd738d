package io.orderingengine.contract.books;

import static io.orderingengine.order.OrderHistoryType.ACCEPTED;
import static io.orderingengine.order.OrderHistoryType.CANCELLED;
import static io.orderingengine.order.OrderHistoryType.EXPIRED;
import static io.orderingengine.order.OrderHistoryType.PAID;
import static io.orderingengine.order.OrderHistoryType.PLACED;
import static io.orderingengine.order.OrderHistoryType.REFUND_SENT;
import static io.orderingengine.order.OrderHistoryType.SHIPMENT_VOIDED;
import static io.orderingengine.order.OrderHistoryType.SHIPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Amounts;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks the invariants of an order's history, which hold regardless of clock skew and engine
 * version.
 */
public final class OrderHistoryInvariants {
  private OrderHistoryInvariants() {}

  /**
   * Asserts that the entries are in a valid sequence, and that they add up to the money that the
   * shop holds for the order.
   */
  public static void assertPlausible(Order order, List<OrderHistoryEntry> history) {
    Supplier<String> what = () -> "history of order=%s,%s".formatted(order.id(), text(history));
    Set<OrderHistoryType> seen = EnumSet.noneOf(OrderHistoryType.class);
    Amounts held = Amounts.ZERO;
    long shipped = 0;
    Instant time = Instant.MIN;
    for (OrderHistoryEntry entry : history) {
      held = held.plus(new Amounts(entry.balanceChange(), entry.providerChange()));
      shipped +=
          entry.type() == SHIPPED
              ? entry.units()
              : entry.type() == SHIPMENT_VOIDED ? -entry.units() : 0;
      boolean isNegative =
          shipped < 0 || held.balance().isNegative() || entry.amount().isNegative();
      if (isNegative || entry.time().isBefore(time) || !mayFollow(entry.type(), seen)) {
        throw new AssertionError("impossible %s in the %s".formatted(entry.type(), what.get()));
      }
      seen.add(entry.type());
      time = entry.time();
    }
    assertThat(seen).as(what).contains(PLACED);
    assertThat(held)
        .as(what)
        .isEqualTo(new Amounts(order.heldFromBalance(), order.heldFromProviders()));
  }

  private static boolean mayFollow(OrderHistoryType type, Set<OrderHistoryType> seen) {
    boolean isCancelled = seen.contains(CANCELLED) || seen.contains(EXPIRED);
    boolean isOpen = !isCancelled && !seen.contains(PAID);
    return seen.isEmpty()
        ? type == PLACED
        : switch (type) {
          case PLACED, UNEXPLAINED -> false;
          case PAID, ACCEPTED, EXPIRED -> isOpen;
          case COUPON_CHANGED -> isOpen && !seen.contains(ACCEPTED);
          case SHIPPED -> !isCancelled && (seen.contains(PAID) || seen.contains(ACCEPTED));
          case CANCELLED, SHIPMENT_VOIDED, REFUNDED -> !isCancelled;
          case COUPON_RETURNED -> seen.contains(SHIPPED);
          case REFUND_FAILED -> seen.contains(REFUND_SENT);
          default -> true;
        };
  }

  /** Formats the entries one per line, omitting null and zero fields. */
  static String text(List<OrderHistoryEntry> entries) {
    return entries.stream()
        .map(entry -> "\n" + entry.toString().replaceAll("^\\w+|, \\w+=(null|0)\\b", ""))
        .collect(Collectors.joining());
  }
}
