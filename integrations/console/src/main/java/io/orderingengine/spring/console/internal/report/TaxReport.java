package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.PeriodTaxes;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Shows and exports the totals of a period per tax rate. */
public record TaxReport(OrderingEngine engine, ReportPeriod period, PageContext context)
    implements OptionalSection {
  public static final String FILE = "taxes.csv";

  private static final List<Column> COLUMNS =
      List.of(
          new Column(Message.SALES, TaxTotals::sales, /* needsRate= */ false),
          new Column(Message.SALES_TAX, TaxTotals::salesTax, /* needsRate= */ true),
          new Column(Message.REFUNDS, TaxTotals::refunds, /* needsRate= */ false),
          new Column(Message.REFUNDS_TAX, TaxTotals::refundsTax, /* needsRate= */ true),
          new Column(Message.LOSSES, TaxTotals::losses, /* needsRate= */ false),
          new Column(Message.LOSSES_TAX, TaxTotals::lossesTax, /* needsRate= */ true),
          new Column(Message.NET, TaxTotals::net, /* needsRate= */ true),
          new Column(Message.TAX, TaxTotals::tax, /* needsRate= */ true),
          new Column(Message.GROSS, TaxTotals::gross, /* needsRate= */ false));

  /** The page begins with the tax that is due, so that a phone shows it. */
  private static final List<Column> SHOWN =
      COLUMNS.stream()
          .sorted(Comparator.comparing(column -> column.title() != Message.TAX))
          .toList();

  private record Column(Message title, Function<TaxTotals, Money> amount, boolean needsRate) {
    /** Returns null if the amount is unknown, because zero would read as tax-free. */
    @Nullable Money of(TaxTotals totals) {
      return needsRate && totals.percent() == null ? null : amount.apply(totals);
    }
  }

  @Override
  public Html notice(@Nullable Throwable failure) {
    var html = new LocalizedHtml(context);
    return html.section(
        Message.TAX_BY_RATE,
        Html.note("notice", context.translate(Message.TAX_REPORT_MISSING)),
        failure == null ? null : Html.note("problem", context.describe(failure)),
        export(html));
  }

  /** Returns nothing if the period has no rates. */
  @Override
  public Html section() {
    List<TaxTotals> rates = engine.reports().hasTaxRates() ? read().total() : List.of();
    if (rates.stream().allMatch(rate -> rate.percent() == null)) {
      return Html.NOTHING;
    }
    var html = new LocalizedHtml(context);
    List<Message> titles = new ArrayList<>(List.of(Message.TAX_RATE));
    SHOWN.forEach(column -> titles.add(column.title()));
    return html.section(
        Message.TAX_BY_RATE,
        Html.wide(html.table(titles, rates.stream().map(this::shown).toList())),
        html.hint(Message.TAX_REPORT_HINT),
        export(html));
  }

  private PeriodTaxes read() {
    return engine.reports().taxes(period.first(), period.last(), context.zone());
  }

  private Html export(LocalizedHtml html) {
    return tag("p", Map.of("class", "links"), html.export(FILE, Message.EXPORT_TAX));
  }

  /** Exports one row per day and rate. */
  CsvFile file() {
    List<String> titles = new ArrayList<>();
    titles.add(context.translate(Message.DATE) + " (" + context.zone() + ")");
    titles.add(context.translate(Message.TAX_RATE) + " (%)");
    COLUMNS.forEach(column -> titles.add(context.translate(column.title())));
    List<List<@Nullable Object>> rows = new ArrayList<>();
    read()
        .days()
        .forEach(
            (day, rates) ->
                rates.forEach(rate -> rows.add(row(COLUMNS, rate, day, rate.percent()))));
    return new CsvFile(
        "taxes-" + period.first() + "-" + period.last() + ".csv", titles, rows.stream());
  }

  private List<@Nullable Object> shown(TaxTotals totals) {
    BigDecimal rate = totals.percent();
    return row(
        SHOWN,
        totals,
        rate == null ? Message.NO_TAX_RATE : MoneyFormat.percent(rate, context.language()));
  }

  private static List<@Nullable Object> row(
      List<Column> columns, TaxTotals totals, @Nullable Object... labels) {
    List<@Nullable Object> cells = new ArrayList<>(Arrays.asList(labels));
    columns.forEach(column -> cells.add(column.of(totals)));
    return cells;
  }
}
