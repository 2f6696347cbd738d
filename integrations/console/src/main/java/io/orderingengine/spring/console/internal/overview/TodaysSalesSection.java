package io.orderingengine.spring.console.internal.overview;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.Totals;
import io.orderingengine.spring.console.BackgroundRead;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.DashboardTile;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.report.ReportPeriod;
import io.orderingengine.spring.console.internal.report.ReportsPage;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Shows today's sales totals. The query scans the payments, so it runs in the background and all
 * viewers share its result. The longer the query takes, the longer its result is cached.
 * Thread-safe.
 */
public final class TodaysSalesSection {
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  /**
   * The totals are cached for this multiple of the query's duration, but no longer than {@link
   * #MAX_AGE}.
   */
  private static final int CACHE_FACTOR = 50;

  /**
   * How long a page waits for the query. On timeout, the page shows the previous totals while the
   * query continues.
   */
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  private final OrderingEngine engine;
  private final Clock clock;
  private final ZoneId zone;
  private final BackgroundRead<CachedTotals> query =
      new BackgroundRead<>("ordering-engine-console", this::read);
  private volatile @Nullable CachedTotals latest;
  private volatile @Nullable RuntimeException failure;

  private record CachedTotals(Instant at, Instant expiresAt, LocalDate day, Totals totals) {}

  public TodaysSalesSection(OrderingEngine engine, Clock clock, ZoneId zone) {
    this.engine = engine;
    this.clock = clock;
    this.zone = zone;
  }

  Html html(PageContext context) {
    var html = new LocalizedHtml(context);
    CachedTotals reading = current();
    RuntimeException failed = failure;

    return html.section(
        Message.TODAY,
        failed == null ? null : Html.note("problem", context.describe(failed)),
        reading == null ? null : totals(reading, context),
        reading == null && failed == null ? html.hint(Message.CALCULATING) : null);
  }

  /** Returns the newest totals of today, or null if there are none yet. */
  private @Nullable CachedTotals current() {
    CachedTotals cached = ofToday();
    if (cached != null && clock.instant().isBefore(cached.expiresAt)) {
      return cached;
    }
    try {
      return query.get(TIMEOUT);
    } catch (CompletionException slowOrFailed) {
      return cached;
    }
  }

  private @Nullable CachedTotals ofToday() {
    CachedTotals cached = latest;
    return cached != null && cached.day.equals(LocalDate.ofInstant(clock.instant(), zone))
        ? cached
        : null;
  }

  /**
   * Queries today's totals. Also stores the result or the failure in a field, because the page that
   * started the query might have stopped waiting.
   */
  private CachedTotals read() {
    Instant now = clock.instant();
    LocalDate today = LocalDate.ofInstant(now, zone);
    try {
      Totals totals = engine.reports().totals(today, today, zone).total();
      Duration age = Duration.between(now, clock.instant()).multipliedBy(CACHE_FACTOR);
      var reading =
          new CachedTotals(now, now.plus(Collections.min(List.of(age, MAX_AGE))), today, totals);
      latest = reading;
      failure = null;
      return reading;
    } catch (RuntimeException failed) {
      failure = failed;
      throw failed;
    }
  }

  private static List<Html> totals(CachedTotals reading, PageContext context) {
    String report =
        Addresses.of("reports", new ReportPeriod(reading.day, reading.day).parameters());
    return List.of(
        DashboardTile.row(
            ReportsPage.tiles(reading.totals, context).stream()
                .map(tile -> tile.link(report, ""))
                .toList()),
        Html.note(
            "hint",
            List.of(context.translate(Message.AS_OF), " ", LocalizedHtml.time(reading.at))));
  }
}
