package io.orderingengine.spring.console;

import io.orderingengine.value.Money;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.CacheControl;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * A download for spreadsheets, in the format of RFC 4180. A byte order mark makes Excel read it as
 * UTF-8. Rows are written as they are read, so the file is never held in memory.
 *
 * @param name the file name, in ASCII
 * @param rows cells of text, numbers, amounts, dates or constants; null for an empty cell
 */
record CsvFile(String name, List<String> columns, Stream<List<@Nullable Object>> rows) {
  private static final char BYTE_ORDER_MARK = 0xFEFF;

  /**
   * The places where a formula could begin. In many locales, Excel also starts a new cell after a
   * semicolon, even within quotes.
   */
  private static final Pattern FORMULA =
      Pattern.compile("(?<=^|;)(?=[\\p{Z}\\p{Cf}\"]*[-=+@－＝＋＠])");

  /**
   * Returns the response. The rows are written by a view, because the application's exception
   * handlers do not apply there: they would end a failed download normally, while the servlet
   * container aborts the connection.
   */
  ServerResponse response(PageContext context) {
    View view =
        (model, request, response) -> {
          var out = new OutputStreamWriter(response.getOutputStream(), StandardCharsets.UTF_8);
          write(out, context);
        };
    return ServerResponse.ok()
        .header("Content-Type", "text/csv;charset=UTF-8")
        .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
        .header("X-Content-Type-Options", "nosniff")
        .cacheControl(CacheControl.noStore())
        .build((request, response) -> new ModelAndView(view));
  }

  /** After a failure, also marks the file as incomplete, because a proxy may hide the abort. */
  private void write(Writer out, PageContext context) throws IOException {
    out.write(BYTE_ORDER_MARK);
    out.write(line(columns, context));
    try {
      for (var each = rows.iterator(); each.hasNext(); ) {
        out.write(line(each.next(), context));
      }
    } catch (RuntimeException failure) {
      out.write(line(List.of(Message.EXPORT_INCOMPLETE), context));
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
    } else if (value instanceof Number) {
      return value.toString();
    }
    return text(value instanceof Enum<?> constant ? context.label(constant) : value.toString());
  }

  /** Quotes a text, and puts an apostrophe before anything that could be run as a formula. */
  private static String text(String text) {
    String oneLine = text.replaceAll("\\p{Cc}", " ");
    return '"' + FORMULA.matcher(oneLine).replaceAll("'").replace("\"", "\"\"") + '"';
  }
}
