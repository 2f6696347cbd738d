package io.orderingengine.internal.order.ledger;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Creates ledgers without a store. */
public final class TestLedgers {
  private TestLedgers() {}

  public static PaymentLedger empty(Instant now) {
    return withIdsAfter(0, now);
  }

  /** Returns the ledger of the next change, for which all payments were received earlier. */
  public static PaymentLedger after(PaymentLedger earlier, Instant now) {
    PaymentLedger next = withIdsAfter(earlier.entries().size(), now);
    earlier.payments().forEach(each -> next.open(each.id(), each.received(), each.isRefused()));
    earlier.entries().forEach(next::add);
    return next;
  }

  private static PaymentLedger withIdsAfter(long last, Instant now) {
    var ids = new AtomicLong(last);
    return new PaymentLedger(() -> new LedgerEntryId(ids.incrementAndGet(), null, now), now, now);
  }
}
