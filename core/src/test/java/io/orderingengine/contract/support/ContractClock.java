package io.orderingengine.contract.support;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A clock whose time changes only when a test sets or advances it. Thread-safe.
 *
 * <p>The contract tests cannot use the public {@code SettableClock}, because its module depends on
 * this module, and Maven does not allow the cycle. Other modules use the public clock.
 */
public final class ContractClock extends Clock {
  private final AtomicReference<Instant> now;

  public ContractClock(Instant start) {
    now = new AtomicReference<>(start);
  }

  public void advance(Duration time) {
    now.updateAndGet(instant -> instant.plus(time));
  }

  public void set(Instant time) {
    now.set(time);
  }

  @Override
  public Instant instant() {
    return now.get();
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return this;
  }
}
