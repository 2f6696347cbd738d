package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.PageRequest;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Logs a warning about pending refunds that no process has tried to send. Thread-safe. */
public final class UnsentRefundMonitor {
  private static final Logger LOGGER = System.getLogger("io.orderingengine.payments");
  private static final PageRequest OLDEST = PageRequest.oldestFirst(100);

  /**
   * The age at which a pending refund triggers the warning. Any process with a refund handler would
   * have tried to send the refund by then.
   */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration WARNING_INTERVAL = Duration.ofHours(1);

  private final QueryGateway reader;
  private Instant nextCheck = Instant.MIN;

  public UnsentRefundMonitor(QueryGateway reader) {
    this.reader = reader;
  }

  /** Checks the oldest pending refunds, at most once per minute. */
  public void check() {
    Instant now = reader.now();
    if (!claimCheck(now)) {
      return;
    }
    List<RepaymentRow> unsent =
        oldestPending().stream()
            .filter(row -> !LedgerEntryEncoding.refund(row).isOfTransfer())
            .filter(row -> LedgerEntryEncoding.refund(row).attempts().isUntouched())
            .filter(row -> !row.createdAt().plus(MAX_AGE).isAfter(now))
            .toList();
    if (!unsent.isEmpty()) {
      pauseUntil(now.plus(WARNING_INTERVAL));
      LOGGER.log(
          Level.WARNING,
          ("at least %s provider refunds are pending, and nothing has tried to send them; the oldest,"
                  + " of order %s, since %s. This engine has no refund handler: register one, or pay"
                  + " the refunds yourself and call payments().recordManualRefund")
              .formatted(unsent.size(), unsent.get(0).orderId(), unsent.get(0).createdAt()));
    }
  }

  private List<RepaymentRow> oldestPending() {
    return reader
        .page(OLDEST, StoreQueries::dueRepayments, QueryGateway::position, row -> row)
        .items();
  }

  private synchronized boolean claimCheck(Instant now) {
    boolean isDue = !now.isBefore(nextCheck) || nextCheck.isAfter(now.plus(WARNING_INTERVAL));
    nextCheck = isDue ? now.plus(CHECK_INTERVAL) : nextCheck;
    return isDue;
  }

  private synchronized void pauseUntil(Instant time) {
    nextCheck = time;
  }
}
