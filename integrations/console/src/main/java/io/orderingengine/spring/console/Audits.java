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

  /** A report, and when it was finished. */
  record Ended(AuditReport report, Instant at) {}

  /** Why and when an audit failed. */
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

  /** How much of the running audit is done, from 0 to 1. */
  double done() {
    return done;
  }

  /** The last report, also while the next audit is running or after it has failed. */
  @Nullable Ended report() {
    return report;
  }

  /** Why the last audit failed, or null if it did not. */
  @Nullable Failed failure() {
    return failure;
  }
}
