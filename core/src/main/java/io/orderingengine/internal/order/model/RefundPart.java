package io.orderingengine.internal.order.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A refund of the fee, or a change of a line's price reduction.
 *
 * @param lineId the line, or null for the fee
 * @param amount negative for the share of units that were taken back
 */
public record RefundPart(@Nullable Long lineId, long amount) {
  public static long sum(List<RefundPart> parts) {
    return parts.stream().mapToLong(RefundPart::amount).sum();
  }

  /** Returns the sum for a line, or for the fee if that is null. */
  public static long sum(List<RefundPart> parts, @Nullable Long lineId) {
    return parts.stream()
        .filter(part -> Objects.equals(part.lineId, lineId))
        .mapToLong(RefundPart::amount)
        .sum();
  }

  /** Returns the sum for each line that has parts. */
  static Map<Long, Long> sumsByLine(List<RefundPart> parts) {
    Map<Long, Long> sums = new HashMap<>();
    for (RefundPart part : parts) {
      if (part.lineId != null) {
        sums.merge(part.lineId, part.amount, Long::sum);
      }
    }
    return sums;
  }
}
