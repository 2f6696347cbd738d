package io.orderingengine.spring.console.internal.operations;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Starts an audit every night. Each process picks a random time within the hour, so that processes
 * do not all scan the database at once. Thread-safe.
 */
public final class NightlyAudit implements AutoCloseable {
  private static final int PER_MINUTE_OR_HOUR = 60;

  private final ThreadPoolTaskScheduler timer = new ThreadPoolTaskScheduler();
  private final AuditRunner audits;
  private final Clock clock;
  private final @Nullable CronTrigger trigger;

  /**
   * Creates the schedule, which stays inactive until {@link #open} is called.
   *
   * @param hour the hour of the day in which the audit starts, or null to disable the nightly audit
   */
  public NightlyAudit(AuditRunner audits, Clock clock, ZoneId zone, @Nullable Integer hour) {
    this.audits = audits;
    this.clock = clock;
    ThreadLocalRandom random = ThreadLocalRandom.current();
    int second = random.nextInt(PER_MINUTE_OR_HOUR);
    int minute = random.nextInt(PER_MINUTE_OR_HOUR);
    trigger =
        hour == null
            ? null
            : new CronTrigger("%d %d %d * * *".formatted(second, minute, hour), zone);
    timer.setThreadNamePrefix("ordering-engine-console-nightly-audit-");
    timer.setDaemon(true);
    timer.setClock(clock);
  }

  /** Returns the audit runner, which also serves manually started audits. */
  public AuditRunner audits() {
    return audits;
  }

  /** Returns the start time of the next audit, or null if the nightly audit is disabled. */
  public @Nullable Instant next() {
    return trigger == null ? null : trigger.nextExecution(new SimpleTriggerContext(clock));
  }

  public void open() {
    if (trigger != null) {
      timer.initialize();
      var unused = timer.schedule(audits::start, trigger);
    }
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
