package io.orderingengine.internal.isolation;

import java.time.InstantSource;
import java.util.List;

/** The watchdog of each kind of call into the application. */
public record Watchdogs(Watchdog closer, Watchdog refunds, Watchdog events) {
  public Watchdogs(InstantSource clock) {
    this(new Watchdog(clock), new Watchdog(clock), new Watchdog(clock));
  }

  public List<Watchdog> all() {
    return List.of(closer, refunds, events);
  }
}
