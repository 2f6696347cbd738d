package io.orderingengine.spring.console.internal.action;

import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.springframework.web.util.HtmlUtils;

/**
 * Logs each operator action, and shows this process's last 1,000 actions as a page. The in-memory
 * list is for display only. Thread-safe.
 */
public final class ActionLog implements ConsolePage {
  private static final System.Logger LOGGER = System.getLogger("io.orderingengine.console");
  private static final int MAX_ENTRIES = 1_000;

  /** The table rows, newest first. Access is synchronized on this deque. */
  private final Deque<List<Object>> rows = new ArrayDeque<>();

  private final Clock clock;

  public ActionLog(Clock clock) {
    this.clock = clock;
  }

  public void add(PageContext context, Message action, Html subject, String result) {
    String operator = Objects.requireNonNull(context.operator());
    synchronized (rows) {
      rows.addFirst(List.of(clock.instant(), operator, action, subject, result));
      if (rows.size() > MAX_ENTRIES) {
        rows.removeLast();
      }
    }
    log(
        context,
        action,
        HtmlUtils.htmlUnescape(subject.markup().replaceAll("(<[^>]*>)+", " ").strip())
            + " "
            + result);
  }

  /** Logs an action as a single line, even if names or messages contain line breaks. */
  public static void log(PageContext context, Message action, String text) {
    String line = context.operator() + ", " + action + ": " + text;
    LOGGER.log(System.Logger.Level.INFO, line.replaceAll("\\p{Cntrl}", " ").strip());
  }

  @Override
  public Html content(PageContext context) {
    var html = new LocalizedHtml(context);
    synchronized (rows) {
      return html.section(
          Message.ACTIONS,
          html.hint(Message.ACTIONS_HINT),
          html.table(
              List.of(Message.WHEN, Message.WHO, Message.WHAT, Message.SUBJECT, Message.DETAILS),
              List.copyOf(rows)));
    }
  }
}
