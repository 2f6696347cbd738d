package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.StoreCreditRow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the balance entries that one call of {@code refundStoreCredit} has written. A ledger entry
 * cannot shrink, so that call takes whole credits back, and credits the rest of the last one again.
 * People should see only the sum.
 *
 * <p>The call takes the ids of its withdrawals first, then writes the new credit, and then the
 * withdrawals' balance entries. So the id of each further row lies between the first withdrawal's
 * own id and that of its balance entry.
 */
public final class CreditRefunds {
  private CreditRefunds() {}

  /**
   * Returns the amount to show for each such entry, by its id. The call's last entry has the sum,
   * and the others have zero.
   *
   * @param rows all store credits of some orders
   */
  public static Map<Long, Long> amountsToShow(List<StoreCreditRow> rows) {
    List<StoreCreditRow> byId =
        rows.stream().sorted(Comparator.comparingLong(StoreCreditRow::id)).toList();
    Map<Long, Long> amounts = new HashMap<>();
    for (StoreCreditRow first : byId) {
      if (first.amount() < 0 && !amounts.containsKey(first.balanceHistoryId())) {
        List<StoreCreditRow> call = byId.stream().filter(row -> isOfCall(first, row)).toList();
        call.forEach(row -> amounts.put(row.balanceHistoryId(), 0L));
        amounts.put(
            call.stream().mapToLong(StoreCreditRow::balanceHistoryId).max().orElseThrow(),
            call.stream().mapToLong(StoreCreditRow::amount).sum());
      }
    }
    return amounts;
  }

  private static boolean isOfCall(StoreCreditRow first, StoreCreditRow row) {
    return row.equals(first)
        || (row.orderId() == first.orderId()
            && row.createdAt().equals(first.createdAt())
            && row.id() > first.id()
            && row.id() < first.balanceHistoryId());
  }
}
