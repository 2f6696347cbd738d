package io.orderingengine.spring.console.internal.report;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Charges;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.DashboardTile;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows and exports the totals of a period. The tax, the balances and the products are read last,
 * in the time that the totals leave.
 *
 * @param turn lets one {@link OptionalSection} run at a time, so that abandoned reads cannot take
 *     the connections that the totals need
 */
public record ReportsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock, Semaphore turn)
    implements ConsolePage {
  private static final List<TotalsColumn> FIGURES = List.of(TotalsColumn.values());
  private static final List<Message> PARTS = List.of(Message.BALANCE, Message.CARDS_AND_TRANSFERS);

  public ReportsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock) {
    this(engine, reads, clock, new Semaphore(1, /* fair= */ true));
  }

  /**
   * The sections above and below the optional ones. If the totals could not be read, there are no
   * days.
   */
  private record Sections(Html summary, @Nullable Html days) {}

  /** Returns the tiles for the headline figures, such as sales and refunds. */
  public static List<DashboardTile> tiles(Totals totals, PageContext context) {
    return List.of(
        DashboardTile.of(context, Message.SALES, totals.sales().total()),
        DashboardTile.of(context, Message.PAID_ORDERS, totals.orders(), Long.MAX_VALUE),
        DashboardTile.of(context, Message.REFUNDS, totals.refunds().total()),
        DashboardTile.of(context, Message.CHARGEBACKS_AND_CORRECTIONS, totals.chargebacks()),
        DashboardTile.of(context, Message.RECOVERED, totals.recovered().total()),
        DashboardTile.of(context, Message.REVENUE_WITH_TAX, totals.revenue().total()));
  }

  @Override
  public Html content(PageContext context) {
    var html = new LocalizedHtml(context);
    ReportPeriod period;
    try {
      period = period(context);
    } catch (InvalidInputException invalid) {
      return html.section(
          Message.REPORTS,
          Html.alert("problem", context.describe(invalid)),
          form(context.parameters("first", "last"), html));
    }
    Html form = form(period.parameters(), html);
    long start = clock.millis();
    Sections totals =
        reads.read(
            () -> report(period, form, html),
            problem -> new Sections(html.section(Message.REPORTS, form, problem), null),
            PageReadLimiter.SCAN_TIMEOUT,
            context);
    if (totals.days() == null) {
      return totals.summary();
    }
    Html tax = new TaxReport(engine, period, context).sectionWithin(timeLeft(start), turn);
    Html balances = new BalanceReport(engine, period, context).sectionWithin(timeLeft(start), turn);
    Html products =
        new ProductSalesReport(engine, period, context).sectionWithin(timeLeft(start), turn);
    return tag("div", totals.summary(), products, tax, balances, totals.days());
  }

  private Duration timeLeft(long startMillis) {
    return PageReadLimiter.SCAN_TIMEOUT.minusMillis(Math.max(0, clock.millis() - startMillis));
  }

  private ReportPeriod period(PageContext context) {
    return ReportPeriod.of(context, LocalDate.ofInstant(clock.instant(), context.zone()));
  }

  private PeriodTotals totals(ReportPeriod period, ZoneId zone) {
    return engine.reports().totals(period.first(), period.last(), zone);
  }

  private Html form(Map<String, String> days, LocalizedHtml html) {
    YearMonth now = YearMonth.from(clock.instant().atZone(html.context().zone()));
    return tag(
        "div",
        fields(days, html),
        tag(
            "p",
            Map.of("class", "links count"),
            html.link(addressOf(now), Message.THIS_MONTH),
            html.link(addressOf(now.minusMonths(1)), Message.PREVIOUS_MONTH)));
  }

  private static String addressOf(YearMonth month) {
    return Addresses.of(
        "reports", new ReportPeriod(month.atDay(1), month.atEndOfMonth()).parameters());
  }

  private static Html fields(Map<String, String> days, LocalizedHtml html) {
    PageContext context = html.context();
    return tag(
        "form",
        Map.of("action", "reports", "class", "filter", "id", LocalizedHtml.FILTER),
        html.dateField("first", Message.FIRST_DAY, days.getOrDefault("first", "")),
        html.dateField("last", Message.LAST_DATE, days.getOrDefault("last", "")),
        tag("button", context.translate(Message.SHOW)),
        tag(
            "button",
            Map.of("formaction", "reports.csv"),
            context.translate(Message.EXPORT_TOTALS)));
  }

  private Sections report(ReportPeriod period, Html form, LocalizedHtml html) {
    PageContext context = html.context();
    PeriodTotals totals = totals(period, context.zone());
    Map<LocalDate, Money> waived =
        engine.reports().waived(period.first(), period.last(), context.zone());
    Map<LocalDate, Charges> charges = chargesToShow(period, context.zone());

    List<DashboardTile> tiles = new ArrayList<>(tiles(totals.total(), context));
    tiles.add(DashboardTile.of(context, Message.WAIVED, sum(waived)));
    return new Sections(
        html.section(
            Message.REPORTS,
            form,
            exports(html),
            DashboardTile.row(tiles.stream().map(DashboardTile::html).toList()),
            totals.days().size() == 1 ? null : DailySalesChart.of(totals.days(), context),
            split(totals.total(), html),
            html.hint(Message.REPORT_HINT, context.zone())),
        html.section(
            Message.BY_DAY,
            byDay(totals, waived, charges, html),
            charges.isEmpty() ? null : html.hint(Message.CHARGES_HINT)));
  }

  /** Returns no days if no charge was collected or refunded, as in a shop that has none. */
  private Map<LocalDate, Charges> chargesToShow(ReportPeriod period, ZoneId zone) {
    Map<LocalDate, Charges> days = engine.reports().charges(period.first(), period.last(), zone);
    boolean hasNone =
        days.values().stream()
            .flatMap(day -> Stream.of(day.collected(), day.refunded()))
            .allMatch(Money.ZERO::equals);
    return hasNone ? Map.of() : days;
  }

  private static Money sum(Map<LocalDate, Money> days) {
    return days.values().stream().reduce(Money.ZERO, Money::plus);
  }

  private static Html exports(LocalizedHtml html) {
    return tag(
        "p",
        Map.of("class", "links count"),
        html.export(JournalExport.FILE, Message.EXPORT_JOURNAL),
        html.export(PaymentExport.FILE, Message.EXPORT_PAYMENTS),
        html.export(InvoiceExport.FILE, Message.EXPORT_INVOICES),
        html.link(Addresses.OPEN_INVOICES, Message.OPEN_INVOICES));
  }

  /**
   * Renders a table that splits each figure into the amount paid through customer balances and the
   * amount paid through payment providers. Chargebacks apply only to provider payments. Returns
   * null if no balance took part, as in a shop that takes only cards.
   */
  private static @Nullable Html split(Totals totals, LocalizedHtml html) {
    if (FIGURES.stream()
        .filter(TotalsColumn::isSplit)
        .allMatch(figure -> figure.parts(totals).get(0).equals(Money.ZERO))) {
      return null;
    }
    List<List<Object>> rows = new ArrayList<>();
    for (TotalsColumn figure : FIGURES) {
      if (figure.isSplit()) {
        rows.add(join(figure.title, figure.parts(totals).stream()));
      } else if (figure == TotalsColumn.CHARGEBACKS) {
        rows.add(List.of(figure.title, Money.ZERO, totals.chargebacks()));
      }
    }
    return Html.wide(html.table(join(Message.TYPE, PARTS.stream()), rows));
  }

  /** Renders a table with the period's total, followed by one row per day, newest first. */
  private static Html byDay(
      PeriodTotals totals,
      Map<LocalDate, Money> waived,
      Map<LocalDate, Charges> charges,
      LocalizedHtml html) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (DayTotals day : totals.days()) {
      rows.add(
          row(
              day.date(),
              day.totals(),
              waived.getOrDefault(day.date(), Money.ZERO),
              charges.get(day.date())));
    }
    rows.add(
        row(
            tag("b", html.context().translate(Message.ALL)),
            totals.total(),
            sum(waived),
            charges.values().stream().reduce(Charges::plus).orElse(null)));
    Collections.reverse(rows);
    List<Message> columns =
        new ArrayList<>(join(Message.DATE, FIGURES.stream().map(figure -> figure.title)));
    columns.add(Message.WAIVED);
    columns.addAll(
        charges.isEmpty()
            ? List.of()
            : List.of(Message.CHARGES_COLLECTED, Message.CHARGES_REFUNDED));
    return Html.wide(html.table(columns, rows));
  }

  private static List<@Nullable Object> row(
      Object title, Totals totals, Money waived, @Nullable Charges charges) {
    List<@Nullable Object> cells =
        new ArrayList<>(join(title, FIGURES.stream().map(figure -> figure.of(totals))));
    cells.add(waived);
    cells.addAll(charges == null ? List.of() : List.of(charges.collected(), charges.refunded()));
    return cells;
  }

  private static <T> List<T> join(T first, Stream<? extends T> others) {
    return Stream.<T>concat(Stream.of(first), others).toList();
  }

  public Html productSales(PageContext context) {
    return reads.read(
        () -> new ProductSalesReport(engine, period(context), context).page(),
        PageReadLimiter.SCAN_TIMEOUT,
        context);
  }

  public CsvFile journalFile(PageContext context) {
    return new JournalExport(engine, period(context), context).file();
  }

  public CsvFile paymentFile(PageContext context) {
    return new PaymentExport(engine, period(context), context).file();
  }

  public CsvFile invoiceFile(PageContext context) {
    return new InvoiceExport(engine, period(context), context).file();
  }

  public CsvFile productFile(PageContext context) {
    return new ProductSalesExport(engine, period(context), context).file();
  }

  public CsvFile taxFile(PageContext context) {
    return new TaxReport(engine, period(context), context).file();
  }

  /** Exports one row per day. There is no row of totals, so that each column can be summed. */
  public CsvFile file(PageContext context) {
    ReportPeriod period = period(context);
    ZoneId zone = context.zone();
    List<String> columns =
        new ArrayList<>(List.of(context.translate(Message.DATE) + " (" + zone + ")"));
    for (TotalsColumn figure : FIGURES) {
      String title = context.translate(figure.title);
      columns.add(title);
      if (figure.isSplit()) {
        PARTS.forEach(part -> columns.add(title + " (" + context.translate(part) + ")"));
      }
    }
    columns.add(context.translate(Message.WAIVED));
    ChargeColumns.TITLES.forEach(title -> columns.add(context.translate(title)));
    BalanceReport.TITLES.forEach(title -> columns.add(context.translate(title)));
    Map<LocalDate, BalanceTotals> balances = new BalanceReport(engine, period, context).days();
    Map<LocalDate, Charges> charges = engine.reports().charges(period.first(), period.last(), zone);
    Map<LocalDate, Money> waived = engine.reports().waived(period.first(), period.last(), zone);
    return new CsvFile(
        "totals-" + period.first() + "-" + period.last() + ".csv",
        columns,
        totals(period, zone).days().stream()
            .map(
                day ->
                    BalanceReport.append(
                        exported(day, waived, charges), balances.get(day.date()))));
  }

  private static List<@Nullable Object> exported(
      DayTotals day, Map<LocalDate, Money> waived, Map<LocalDate, Charges> charges) {
    List<@Nullable Object> cells = new ArrayList<>();
    cells.add(day.date());
    for (TotalsColumn figure : FIGURES) {
      cells.add(figure.of(day.totals()));
      cells.addAll(figure.parts(day.totals()));
    }
    cells.add(waived.get(day.date()));
    return ChargeColumns.append(cells, charges.getOrDefault(day.date(), Charges.ZERO));
  }
}
