package io.orderingengine.spring.console.internal.operations;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.audit.Drift;
import io.orderingengine.spring.console.internal.operations.AuditRunner.CompletedAudit;
import io.orderingengine.spring.console.internal.operations.AuditRunner.FailedAudit;
import io.orderingengine.spring.console.internal.page.FormPage;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.PageResponse;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.user.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The page that starts audits, and shows the last audit report and the time of the next audit. */
public final class AuditPage implements FormPage {
  /** The maximum number of inconsistencies that an audit report lists. */
  private static final int MAX_DRIFTS = 1_000;

  private final OrderingEngine engine;
  private final PageReadLimiter reads;
  private final NightlyAudit nightly;
  private final AuditRunner audits;

  public AuditPage(OrderingEngine engine, PageReadLimiter reads, NightlyAudit nightly) {
    this.engine = engine;
    this.reads = reads;
    this.nightly = nightly;
    audits = nightly.audits();
  }

  @Override
  public int refreshSeconds() {
    return 2;
  }

  /** Starts an audit, unless one is running. */
  @Override
  public PageResponse submit(PageContext context) {
    audits.start();
    return PageResponse.redirect("audit");
  }

  @Override
  public Html content(PageContext context) {
    // Read the running flag before the report, so that an audit that finishes between the two reads
    // is shown with its report.
    boolean isRunning = audits.isRunning();
    CompletedAudit last = audits.report();
    FailedAudit failure = audits.failure();
    return new LocalizedHtml(context)
        .section(
            Message.AUDIT,
            reads.read(this::pingDatabase, context),
            Html.note("hint", context.translate(Message.AUDIT_HINT)),
            next(context),
            isRunning ? progress(context) : start(context),
            failure == null ? null : failed(context, failure),
            last == null
                ? tag("p", context.translate(Message.NO_AUDIT_YET))
                : result(context, last));
  }

  private static @Nullable Html start(PageContext context) {
    return context.mayAct()
        ? new LocalizedHtml(context)
            .form("audit", Map.of(), tag("button", context.translate(Message.START)))
        : null;
  }

  /**
   * Reads one row to check that the database responds. An audit would take much longer to detect an
   * outage.
   */
  private Html pingDatabase() {
    var unused = engine.users().find(UserId.of(1));
    return Html.NOTHING;
  }

  private Html next(PageContext context) {
    Instant next = nightly.next();
    return next == null
        ? Html.note("hint", context.translate(Message.NO_NEXT_AUDIT))
        : tag("p", context.translate(Message.NEXT_AUDIT), " ", LocalizedHtml.time(next));
  }

  private Html progress(PageContext context) {
    double done = audits.progress();
    return tag(
        "p",
        tag("progress", Map.of("value", done)),
        " ",
        context.translate(Message.RUNNING, Math.round(100 * done)));
  }

  private static Html failed(PageContext context, FailedAudit failure) {
    return tag(
        "div",
        tag("p", context.translate(Message.AUDIT_FAILED), " ", LocalizedHtml.time(failure.at())),
        Html.note("problem", context.describe(failure.reason())));
  }

  private static Html result(PageContext context, CompletedAudit last) {
    AuditReport report = last.report();
    Html at = tag("p", context.translate(Message.LAST_AUDIT), " ", LocalizedHtml.time(last.at()));
    if (report.isClean()) {
      return tag("div", at, Html.note("good", context.translate(Message.CLEAN, report.rows())));
    }
    return tag(
        "div",
        at,
        Html.note("problem", context.translate(Message.DRIFTS, driftCount(report))),
        new LocalizedHtml(context)
            .table(
                List.of(Message.SUBJECT, Message.ID, Message.IS, Message.SHOULD_BE),
                report.drifts().stream().map(AuditPage::row).toList()));
  }

  public static String driftCount(AuditReport report) {
    int drifts = report.drifts().size();
    return drifts + (drifts == MAX_DRIFTS ? "+" : "");
  }

  private static List<Object> row(Drift drift) {
    return List.of(drift.subject(), Links.to(drift.id()), drift.actual(), drift.expected());
  }
}
