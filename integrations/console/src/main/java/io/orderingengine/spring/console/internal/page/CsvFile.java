package io.orderingengine.spring.console.internal.page;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * A CSV download (RFC 4180). The file starts with a byte order mark, so that Excel reads it as
 * UTF-8. Rows are streamed, so the file is never held in memory.
 *
 * @param name the file name, in ASCII
 * @param rows the cells of each row: text, numbers, amounts, dates, instants, enum constants, or
 *     null for an empty cell
 */
public record CsvFile(String name, List<String> columns, Stream<List<@Nullable Object>> rows) {
  private static final char BYTE_ORDER_MARK = 0xFEFF;

  /** A format that Excel parses as a date and time in every locale. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  /**
   * Matches what precedes a spreadsheet formula: the start of a cell, or a semicolon. In many
   * locales, Excel starts a new cell after a semicolon, even within quotes.
   */
  private static final Pattern FORMULA = Pattern.compile("(?:^|;)(?=[\\p{Z}\\p{Cf}\"]*[-=+@－＝＋＠])");

  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  /**
   * Returns the streaming response. A {@link View} writes the rows, so that a failure bypasses the
   * application's exception handlers. The servlet container then aborts the connection. An
   * exception handler would end the response normally, and the truncated download would look
   * complete.
   */
  public ServerResponse response(PageContext context) {
    Iterator<List<@Nullable Object>> all = rows.iterator();
    var unused = all.hasNext(); // an early failure gets an error page instead of a file
    View view =
        (model, request, response) -> {
          var out = new OutputStreamWriter(response.getOutputStream(), StandardCharsets.UTF_8);
          write(all, out, context);
        };
    return ServerResponse.ok()
        .header("Content-Type", "text/csv;charset=UTF-8")
        .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
        .header("X-Content-Type-Options", "nosniff")
        .cacheControl(CacheControl.noStore())
        .build((request, response) -> new ModelAndView(view));
  }

  /**
   * Writes the file. If reading a row fails, appends a line that marks the file as incomplete.
   * Aborting the connection is not enough, because a proxy may hide the abort from the client.
   */
  private void write(Iterator<List<@Nullable Object>> all, Writer out, PageContext context)
      throws IOException {
    out.write(BYTE_ORDER_MARK);
    out.write(line(columns, context));
    try {
      while (all.hasNext()) {
        out.write(line(all.next(), context));
      }
    } catch (RuntimeException failure) {
      Object problem =
          failure instanceof DamagedRowException
              ? context.translate(Message.EXPORT_DAMAGED, context.describe(failure))
              : Message.EXPORT_INCOMPLETE;
      out.write(line(List.of(problem), context));
      throw failure;
    } finally {
      out.flush();
    }
  }

  private static String line(List<? extends @Nullable Object> cells, PageContext context) {
    return cells.stream()
        .map(cell -> cell(cell, context))
        .collect(Collectors.joining(",", "", "\r\n"));
  }

  private static String cell(@Nullable Object value, PageContext context) {
    if (value == null) {
      return "";
    } else if (value instanceof Money amount) {
      return context.money().plain(amount);
    } else if (value instanceof Instant time) {
      return '"' + TIME.format(time.atZone(context.zone())) + '"';
    } else if (value instanceof Number) {
      return value.toString();
    }
    return text(value instanceof Enum<?> constant ? context.label(constant) : value.toString());
  }

  /**
   * Quotes a text cell, and inserts an apostrophe before any text that a spreadsheet could run as a
   * formula.
   */
  private static String text(String text) {
    String oneLine = CONTROL.matcher(text).replaceAll(" ");
    return '"' + FORMULA.matcher(oneLine).replaceAll("$0'").replace("\"", "\"\"") + '"';
  }
}
