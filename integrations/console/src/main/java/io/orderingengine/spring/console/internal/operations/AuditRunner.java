package io.orderingengine.spring.console.internal.operations;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.spring.console.BackgroundRead;
import java.time.Clock;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs data consistency audits in the background, one at a time, and keeps the last report.
 * Thread-safe.
 */
public final class AuditRunner {
  private final OrderingEngine engine;
  private final Clock clock;
  private final BackgroundRead<AuditReport> audit;
  private volatile @Nullable CompletableFuture<AuditReport> last;
  private volatile @Nullable CompletedAudit report;
  private volatile @Nullable FailedAudit failure;
  private volatile double progress;

  /** An audit report and its completion time. */
  public record CompletedAudit(AuditReport report, Instant at) {}

  /** The exception that ended an audit, and the time of the failure. */
  record FailedAudit(RuntimeException reason, Instant at) {}

  public AuditRunner(OrderingEngine engine, Clock clock) {
    this.engine = engine;
    this.clock = clock;
    audit = new BackgroundRead<>("ordering-engine-console-audit", this::run);
  }

  private AuditReport run() {
    progress = 0;
    try {
      AuditReport found = engine.audit(fraction -> progress = fraction);
      report = new CompletedAudit(found, clock.instant());
      failure = null;
      return found;
    } catch (RuntimeException reason) {
      failure = new FailedAudit(reason, clock.instant());
      throw reason;
    }
  }

  /** Starts an audit, unless one is running. */
  public void start() {
    last = audit.start();
  }

  public boolean isRunning() {
    CompletableFuture<AuditReport> last = this.last;
    return last != null && !last.isDone();
  }

  /** Returns the progress of the running audit, from 0 to 1. */
  double progress() {
    return progress;
  }

  /** Returns the last completed audit, even if a later audit is running or has failed. */
  public @Nullable CompletedAudit report() {
    return report;
  }

  /** Returns the failure of the last audit, or null if that audit did not fail. */
  public @Nullable FailedAudit failure() {
    return failure;
  }
}
