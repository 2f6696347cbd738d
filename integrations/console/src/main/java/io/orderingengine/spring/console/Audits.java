package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs one audit at a time while the shop stays open, and keeps the last report. Thread-safe. */
final class Audits {
  private final OrderingEngine engine;
  private final Clock clock;
  private final BackgroundRead<AuditReport> audit;
  private volatile @Nullable CompletableFuture<AuditReport> last;
  private volatile @Nullable Ended report;
  private volatile @Nullable Failed failure;
  private volatile double done;

  /**
   * An audit report and its completion time.
   */
  record Ended(AuditReport report, Instant at) {}

  /**
   * The exception that ended an audit, and the time of the failure.
   */
  record Failed(RuntimeException reason, Instant at) {}

  Audits(OrderingEngine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
    audit = new BackgroundRead<>("ordering-engine-console-audit", this::run);
  }

  private AuditReport run() {
    done = 0;
    try {
      AuditReport found = engine.audit(share -> done = share);
      report = new Ended(found, clock.instant());
      failure = null;
      return found;
    } catch (RuntimeException reason) {
      failure = new Failed(reason, clock.instant());
      throw reason;
    }
  }

  /** Starts an audit, unless one is running. */
  void start() {
    last = audit.start();
  }

  boolean isRunning() {
    CompletableFuture<AuditReport> last = this.last;
    return last != null && !last.isDone();
  }

  /**
   * Returns the progress of the running audit, from 0 to 1.
   */
  double done() {
    return done;
  }

  /**
   * Returns the last completed audit, even if a later audit is running or has failed.
   */
  @Nullable Ended report() {
    return report;
  }

  /**
   * Returns the failure of the last audit, or null if that audit did not fail.
   */
  @Nullable Failed failure() {
    return failure;
  }
}
