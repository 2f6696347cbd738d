package io.orderingengine.spring.console.internal.overview;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.FailingTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.event.Events;
import io.orderingengine.event.WaitingEvents;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.internal.operations.AuditPage;
import io.orderingengine.spring.console.internal.operations.AuditRunner;
import io.orderingengine.spring.console.internal.operations.AuditRunner.CompletedAudit;
import io.orderingengine.spring.console.internal.overview.RecentOrderAnalyzer.Surge;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.refund.PendingRefundActions;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.support.WorkItem;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the overview page's warnings: order surges, failing tasks, late events, failed refunds and
 * audit problems. These problems are not included in the engine's {@code OpenWork} counts. A
 * warning links to the relevant page, if there is one.
 */
public record OverviewWarnings(OrderingEngine engine, AuditRunner audits, Clock clock) {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(100);

  /**
   * The age at which an undelivered event causes a warning, even if no delivery attempt has failed.
   */
  private static final Duration LATE_EVENT = Duration.ofSeconds(10);

  List<Html> read(
      PageContext context, RecentOrderAnalyzer.OrderTrends orders, List<PendingRefund> pending) {
    return Stream.of(
            failingTasks(context).stream(),
            orders.surges().stream().map(surge -> surge(context, surge, orders.recent().size())),
            Stream.of(events(context), failedRefund(context, pending), audit(context))
                .flatMap(Optional::stream))
        .flatMap(warnings -> warnings)
        .toList();
  }

  /**
   * Renders the time of the last audit, or a notice that no audit has run. The notice matters
   * because a page without warnings would suggest that the data was checked.
   */
  Html lastAudit(PageContext context) {
    CompletedAudit last = audits.report();
    var html = new LocalizedHtml(context);
    return last == null
        ? Html.note(
            "notice",
            List.of(
                context.translate(Message.NO_AUDIT_YET),
                " ",
                html.link("audit", Message.CHECK_NOW)))
        : tag(
            "p",
            Map.of("class", "hint"),
            html.link("audit", Message.LAST_AUDIT),
            " ",
            LocalizedHtml.time(last.at()));
  }

  boolean isAudited() {
    return audits.report() != null;
  }

  /**
   * Renders the error of a failed database read, followed by the warnings that need no database.
   */
  Html withReadError(Html problem, PageContext context) {
    return tag(
        "div",
        Map.of("class", "warnings"),
        problem,
        failingTasks(context),
        audit(context).orElse(null));
  }

  private List<Html> failingTasks(PageContext context) {
    return engine.maintenance().failingTasks().stream()
        .map(task -> failing(context, task))
        .toList();
  }

  /** Shows only the failure's class and item, because its message can quote a row. */
  private static Html failing(PageContext context, FailingTask failing) {
    Message work =
        switch (failing.task()) {
          case EXPIRY -> Message.TASK_EXPIRY;
          case REFUNDS -> Message.TASK_REFUNDS;
          case EVENTS -> Message.TASK_EVENTS;
          case KEY_PURGE, BEST_SELLER_COMPACTION -> Message.TASK_CLEANUP;
        };
    String cause =
        failing.task()
            + ", "
            + failing.lastFailure().getClass().getSimpleName()
            + WorkItem.nameIn(failing.lastFailure()).map(item -> ", " + item).orElse("");
    return Html.note(
        "problem",
        context.translate(
            Message.TASK_FAILING, context.translate(work), failing.failedRuns(), cause));
  }

  /**
   * Renders a warning about a sudden rise in orders for one coupon or option. The warning links to
   * the page where an operator can stop the coupon or take the option off sale.
   */
  private Html surge(PageContext context, Surge surge, int orders) {
    Optional<String> name =
        surge.type() == EntityType.COUPON
            ? engine.coupons().find(CouponId.of(surge.id())).map(Names::of)
            : engine
                .catalog()
                .findOption(ProductOptionId.of(surge.id()))
                .map(option -> Names.of(engine, option));
    return Html.note(
        "problem",
        Links.to(
            surge.type(),
            surge.id(),
            context.translate(
                surge.type() == EntityType.COUPON ? Message.COUPON_SURGE : Message.OPTION_SURGE,
                name.orElse("" + surge.id()),
                surge.orders(),
                orders)));
  }

  private Optional<Html> events(PageContext context) {
    Events events;
    try {
      events = engine.events();
    } catch (IllegalStateException eventsDisabled) {
      return Optional.empty();
    }
    WaitingEvents waiting = events.waiting();
    Duration age = age(waiting.since());
    if (age.compareTo(LATE_EVENT) < 0) {
      return Optional.empty();
    }
    String count = waiting.count() + (waiting.count() == WaitingEvents.MAX_COUNT ? "+" : "");
    String late = context.translate(Message.EVENTS_LATE, count, context.describe(age));
    String reason =
        events.delayed(OLDEST).items().stream()
            .flatMap(each -> Stream.ofNullable(each.reason()))
            .findFirst()
            .map(error -> " " + context.translate(Message.LAST_ERROR) + ": " + error)
            .orElse("");
    return warning("events", late + reason);
  }

  /**
   * Returns a warning if an attempt to send a refund has failed. The warning appears at once, even
   * if the engine does not yet count the refund as stuck.
   */
  private Optional<Html> failedRefund(PageContext context, List<PendingRefund> pending) {
    for (PendingRefund each : pending) {
      String reason = PendingRefundActions.lastError(each);
      if (reason != null) {
        String money = context.format(each.amount());
        return warning(
            "repayments", context.translate(Message.REFUND_FAILED, money, each.orderId(), reason));
      }
    }
    return Optional.empty();
  }

  private Optional<Html> audit(PageContext context) {
    CompletedAudit last = audits.report();
    String advice = " " + context.translate(Message.ASK_DEVELOPER);
    if (last != null && !last.report().isClean()) {
      return warning(
          "audit", context.translate(Message.DRIFTS, AuditPage.driftCount(last.report())) + advice);
    }
    return audits.failure() == null
        ? Optional.empty()
        : warning("audit", context.translate(Message.AUDIT_FAILED) + advice);
  }

  private Duration age(@Nullable Instant since) {
    return since == null ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  private static Optional<Html> warning(String page, String text) {
    return Optional.of(Html.note("problem", tag("a", Map.of("href", page), text)));
  }
}
