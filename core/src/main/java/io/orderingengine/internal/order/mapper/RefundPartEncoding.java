package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.RefundPart;
import io.orderingengine.internal.order.model.RefundParts;
import io.orderingengine.spi.RefundPartRow;
import io.orderingengine.spi.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores refunded fees and price reductions as {@code refund_part} rows. */
public final class RefundPartEncoding {

  private RefundPartEncoding() {}

  /**
   * A command selects no refunds: without {@code other_refunds}, all parts have been deducted
   * again.
   */
  static boolean arePossible(LoadedOrder order) {
    return order.row().otherRefunds() != null || !order.get(Table.REFUNDS).isEmpty();
  }

  public static RefundParts decode(LoadedOrder order) {
    return new RefundParts(
        NullableAmounts.zeroIfNull(order.row().feeAmount()),
        parts(order.get(Table.REFUND_PARTS).stream()));
  }

  /** Returns the parts of a refund, or those of exchanges if the id is null. */
  public static List<RefundPart> ofRefund(@Nullable Long refundId, LoadedOrder order) {
    return parts(
        order.get(Table.REFUND_PARTS).stream()
            .filter(row -> Objects.equals(row.refundId(), refundId)));
  }

  private static List<RefundPart> parts(Stream<RefundPartRow> rows) {
    return rows.sorted(Comparator.comparingLong(RefundPartRow::id))
        .map(row -> new RefundPart(row.orderItemId(), row.amount()))
        .toList();
  }

  static void insert(
      List<RefundPart> parts, long orderId, @Nullable Long refundId, DecisionContext context) {
    for (RefundPart part : parts) {
      context.insert(
          Table.REFUND_PARTS,
          new RefundPartRow(
              context.nextId(), orderId, refundId, part.lineId(), part.amount(), context.now()));
    }
  }
}
