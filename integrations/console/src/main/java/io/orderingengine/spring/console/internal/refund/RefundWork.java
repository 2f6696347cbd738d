package io.orderingengine.spring.console.internal.refund;

import io.orderingengine.OrderingEngine;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells the refunds that have a problem from those that an operator only has to transfer. */
public record RefundWork(OrderingEngine engine) {
  /** The most refunds that one call reads. */
  public static final int MAX_READ = 1_000;

  /** Returns the oldest pending refunds. */
  public List<PendingRefund> pending() {
    return engine.payments().pendingRefunds(PageRequest.oldestFirst(MAX_READ)).items();
  }

  /**
   * Returns the stuck refunds without the transfers. A page that is not full can have a successor.
   */
  public Page<PendingRefund> stuck(PageRequest request) {
    List<PendingRefund> found = new ArrayList<>();
    Optional<PageRequest> next = Optional.of(request);
    for (int read = 0;
        next.isPresent() && found.size() < request.size() && read < MAX_READ;
        read += request.size()) {
      Page<PendingRefund> page = engine.reports().stuckRefunds(next.orElseThrow());
      page.items().stream().filter(refund -> !refund.awaitsTransfer()).forEach(found::add);
      next = page.next();
    }
    return new Page<>(found, next);
  }
}
