package io.orderingengine.internal.report;

import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.internal.engine.gateway.PagedCount;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.event.DelayedEventsReader;
import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.internal.order.OrderFinder;
import io.orderingengine.internal.order.OrderSearch;
import io.orderingengine.internal.order.history.DetailsView;
import io.orderingengine.internal.order.history.MoneyWalk;
import io.orderingengine.internal.order.history.OrderAccounts;
import io.orderingengine.internal.order.history.OrderTaxes;
import io.orderingengine.internal.order.ledger.RefundRetryState;
import io.orderingengine.internal.order.mapper.LedgerConverter;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.user.UserConverter;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.Charges;
import io.orderingengine.report.Invoice;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.report.OpenWork;
import io.orderingengine.report.OrderPayments;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.PeriodTaxes;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.ReportedOrder;
import io.orderingengine.report.Reports;
import io.orderingengine.report.Shortage;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Reports} implementation. Thread-safe.
 *
 * @param grace how long open payments keep an overdue order from expiring
 */
public record EngineReports(OrderFinder finder, Duration grace) implements Reports {
  private static final Duration MAX_REFUND_AGE = Duration.ofHours(1);

  /**
   * How long an unpaid order must be past its deadline before it is reported as overdue. If
   * maintenance is running, orders expire much sooner than this.
   */
  private static final Duration MAX_EXPIRY_DELAY = Duration.ofMinutes(5);

  @Override
  public PeriodTotals totals(LocalDate first, LocalDate last, ZoneId zone) {
    return new TotalsQuery(reader(), ReportDays.of(first, last, zone)).run();
  }

  @Override
  public PeriodTaxes taxes(LocalDate first, LocalDate last, ZoneId zone) {
    ReportDays days = ReportDays.of(first, last, zone);
    return new TotalsQuery(reader(), days).taxes();
  }

  @Override
  public ProductSales salesByProduct(LocalDate first, LocalDate last, ZoneId zone) {
    return new ProductSalesQuery(reader(), ReportDays.of(first, last, zone)).run();
  }

  @Override
  public Stream<Invoice> invoices(LocalDate first, LocalDate last, ZoneId zone) {
    return new InvoiceReader(reader()).of(ReportDays.of(first, last, zone));
  }

  @Override
  public boolean hasTaxRates() {
    return reader().read(TotalsQuery::hasRates);
  }

  @Override
  public Map<LocalDate, Money> waived(LocalDate first, LocalDate last, ZoneId zone) {
    ReportDays days = ReportDays.of(first, last, zone);
    return reader().read(queries -> Waivers.ofDays(days, queries));
  }

  @Override
  public Map<LocalDate, Charges> charges(LocalDate first, LocalDate last, ZoneId zone) {
    return new TotalsQuery(reader(), ReportDays.of(first, last, zone)).charges();
  }

  @Override
  public PeriodBalances balances(LocalDate first, LocalDate last, ZoneId zone) {
    return new BalanceReportReader(reader(), ReportDays.of(first, last, zone)).read();
  }

  @Override
  public Stream<JournalLine> journal(LocalDate first, LocalDate last, ZoneId zone) {
    return new JournalReader(reader()).lines(ReportDays.of(first, last, zone));
  }

  @Override
  public Stream<OrderPayments> paymentEvents(LocalDate first, LocalDate last, ZoneId zone) {
    return new PaymentEventReader(reader(), ReportDays.of(first, last, zone)).highestIdFirst();
  }

  @Override
  public List<ReportedOrder> orders(Collection<OrderId> orderIds) {
    Map<OrderId, ReportedOrder> found =
        OrderBatches.read(OrderFinder.idsOf(orderIds), reader(), EngineReports::reported)
            .collect(Collectors.toMap(each -> each.account().orderId(), each -> each));
    return orderIds.stream().distinct().map(found::get).filter(Objects::nonNull).toList();
  }

  private static List<ReportedOrder> reported(RowIds ids, StoreQueries queries) {
    DetailsView view = DetailsView.FOR_SHOP;
    return MoneyWalk.read(ids, view.selection().and(OrderTaxes.PARTS), queries).stream()
        .map(
            walk ->
                walk.derive(
                    () ->
                        new ReportedOrder(
                            view.of(
                                walk.loaded(), walk.notes(), OrderConverter.order(walk.order())),
                            OrderAccounts.of(walk))))
        .toList();
  }

  private QueryGateway reader() {
    return finder.reader();
  }

  @Override
  public OpenWork openWork() {
    return new OpenWork(
        count(this::stuckRefunds),
        count(this::reversedOrders),
        count(this::overdueOrders),
        count(this::shortages),
        count(this::deadLetters),
        count(this::refundedUnshippedOrders),
        count(this::strandedBalances));
  }

  private static int count(Function<PageRequest, Page<?>> list) {
    return PagedCount.upTo(OpenWork.MAX_COUNT, list);
  }

  @Override
  public Page<Balance> strandedBalances(PageRequest request) {
    return reader()
        .page(
            request,
            StoreQueries::strandedBalances,
            QueryGateway::position,
            UserConverter::balance);
  }

  @Override
  public Page<PendingRefund> stuckRefunds(PageRequest request) {
    Instant now = reader().now();
    Instant old = storable(now.minus(MAX_REFUND_AGE));
    return reader()
        .page(
            request,
            (queries, keyset) ->
                queries.stuckRepayments(old, RefundRetryState.MAX_ATTEMPTS, keyset),
            QueryGateway::position,
            row -> LedgerConverter.pendingRefund(row, now));
  }

  @Override
  public Page<Order> reversedOrders(PageRequest request) {
    return finder.pageOfStored(request, OrderSearch::reversed);
  }

  @Override
  public Page<Order> refundedUnshippedOrders(PageRequest request) {
    return finder.pageOfStored(request, OrderSearch::refundedUnshipped);
  }

  @Override
  public Page<OpenInvoice> openInvoices(ZoneId zone, PageRequest request) {
    Require.present("zone", zone);
    Page<Order> page = finder.pageOfStored(request, OrderSearch::openInvoices);
    return new Page<>(new InvoiceReader(reader()).open(page.items(), zone), page.next());
  }

  @Override
  public Page<Order> overdueOrders(PageRequest request) {
    Instant time = storable(reader().now().minus(MAX_EXPIRY_DELAY));
    Instant withOpenPayments = storable(time.minus(grace));
    return finder.pageOfStored(
        request, (queries, keyset) -> OrderSearch.overdue(time, withOpenPayments, queries, keyset));
  }

  private static Instant storable(Instant time) {
    return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time;
  }

  @Override
  public Page<Shortage> shortages(PageRequest request) {
    return reader()
        .page(request, StoreQueries::shortages, QueryGateway::position, EngineReports::shortage);
  }

  private static Shortage shortage(ProductOptionRow option) {
    return new Shortage(
        ProductOptionId.of(option.id()),
        Objects.requireNonNullElse(option.itemName(), option.optionValue()),
        Objects.requireNonNull(option.shortage()),
        Objects.requireNonNullElse(option.countedAt(), option.modifiedAt()));
  }

  @Override
  public Page<DelayedEvents> deadLetters(PageRequest request) {
    return new DelayedEventsReader(reader()).page(request, StoreQueries::deadLetters);
  }
}
