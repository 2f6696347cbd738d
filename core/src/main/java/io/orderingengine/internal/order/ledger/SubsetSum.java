package io.orderingengine.internal.order.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds refunds whose amounts add up to a given sum. */
final class SubsetSum {
  /** Bounds the search. Only a payment with more than 16 refunds can have so many sums. */
  private static final int MAX_SUMS = 100_000;

  private SubsetSum() {}

  /** Returns such refunds, preferably the first ones. Beyond the bound, it may miss them. */
  static Optional<List<ProviderRefund>> find(List<ProviderRefund> refunds, long sum) {
    Map<Long, ProviderRefund> lastOfSum = new HashMap<>();
    List<Long> sums = new ArrayList<>(List.of(0L));
    for (ProviderRefund refund : refunds) {
      // At the bound, only the largest sum grows, which finds the oldest refunds of a listing.
      int first = sums.size() < MAX_SUMS ? 0 : sums.size() - 1;
      for (int i = first, end = sums.size(); i < end; i++) {
        long known = sums.get(i);
        if (refund.amount() <= sum - known
            && lastOfSum.putIfAbsent(known + refund.amount(), refund) == null) {
          sums.add(known + refund.amount());
        }
      }
      sums.sort(null);
    }
    List<ProviderRefund> parts = new ArrayList<>();
    for (long rest = sum; rest != 0; ) {
      ProviderRefund last = lastOfSum.get(rest);
      if (last == null) {
        return Optional.empty();
      }
      parts.add(last);
      rest -= last.amount();
    }
    return Optional.of(parts);
  }
}
