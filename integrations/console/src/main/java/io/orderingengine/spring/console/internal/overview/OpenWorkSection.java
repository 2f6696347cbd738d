package io.orderingengine.spring.console.internal.overview;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.report.OpenWork;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.DashboardTile;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.refund.RefundWork;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Renders the overview's warnings, and the counts of items that need an operator, such as stuck
 * refunds. Each count links to its list.
 */
record OpenWorkSection(
    OrderingEngine engine, PageContext context, RefundWork refunds, List<PendingRefund> pending) {
  private static final int MAX_ORDERS = 1_000;
  private static final int MAX_INVOICES = 100;
  private static final Duration COUNT_TIME = Duration.ofMillis(500);

  /** Without an audit, {@code lastAudit} is a warning too. */
  Html html(List<Html> warnings, Html lastAudit, boolean isAudited) {
    OpenWork work = engine.reports().openWork();
    List<Html> tiles = toShip();
    Page<Order> unpaid = newest(OrderState.AWAITING_PAYMENT);
    onHold(unpaid, work).ifPresent(tiles::add);
    tiles.add(awaitingPayment(unpaid));
    int transfers = (int) pending.stream().filter(PendingRefund::awaitsTransfer).count();
    if (transfers > 0) {
      tiles.add(
          tile(Message.TRANSFERS, transfers, pending.size() == RefundWork.MAX_READ)
              .link("repayments", "is-open"));
    }
    int stuck = stuckRefunds(work, transfers);
    tiles.add(openInvoices());
    tiles.add(problem(Message.STUCK_REFUNDS, stuck, "repayments?stuck=true"));
    tiles.add(problem(Message.REVERSED_ORDERS, work.reversedOrders(), "reversed-orders"));
    tiles.add(
        problem(
            Message.REFUNDED_UNSHIPPED,
            work.refundedUnshippedOrders(),
            "refunded-unshipped-orders"));
    tiles.add(problem(Message.OVERDUE_ORDERS, work.overdueOrders(), "overdue-orders"));
    tiles.add(problem(Message.SHORTAGES, work.shortages(), "shortages"));
    if (work.strandedBalances() > 0) {
      tiles.add(problem(Message.STRANDED_BALANCES, work.strandedBalances(), "stranded-balances"));
    }
    tiles.add(problem(Message.DEAD_LETTERS, work.deadLetters(), "events"));
    boolean isAllClear =
        warnings.isEmpty()
            && stuck == 0
            && new OpenWork(work.stuckRefunds(), 0, 0, 0, 0, 0, 0).equals(work);
    return new LocalizedHtml(context)
        .section(
            Message.OPEN_WORK,
            DashboardTile.row(tiles),
            work.deadLetters() == 0
                ? null
                : Html.note(
                    "problem",
                    new LocalizedHtml(context).link("events", Message.FOLLOW_UPS_FAILED)),
            warnings.isEmpty() ? null : tag("div", Map.of("class", "warnings"), warnings),
            lastAudit,
            isAllClear
                ? Html.note(
                    "hint",
                    context.translate(isAudited ? Message.NO_WARNINGS : Message.NO_OTHER_WARNINGS))
                : null);
  }

  /** Counts the orders to ship, and those that wait for stock, up to a limit. */
  private List<Html> toShip() {
    long start = System.nanoTime();
    var reads = new BatchReads(engine);

    OrderQuery query = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);
    int ready = 0;
    int waiting = 0;
    Optional<PageRequest> next = Optional.of(PageRequest.oldestFirst(MAX_ORDERS));
    do {
      Page<Order> page = engine.orders().page(query, next.orElseThrow());
      int waits = reads.waitingForStock(page.items()).size();
      waiting += waits;
      ready += page.items().size() - waits;
      next = page.next();
    } while (next.isPresent()
        && ready < MAX_ORDERS
        && waiting < MAX_ORDERS
        && System.nanoTime() - start < COUNT_TIME.toNanos());
    Html waitingTile =
        tile(Message.WAITING_FOR_STOCK, waiting, next.isPresent())
            .link("orders?state=" + Addresses.WAITING_STATE, "is-notice");
    if (next.isPresent() && ready < MAX_ORDERS && waiting > 0) {
      Page<Order> rest = engine.orders().readyToShip(query, next.orElseThrow());
      ready += rest.items().size();
      next = rest.next();
    }
    Html readyTile =
        tile(OrderState.AWAITING_SHIPMENT, ready, next.isPresent())
            .link(Addresses.TO_SHIP, ready == 0 && next.isEmpty() ? "is-closed" : "is-open");
    return new ArrayList<>(waiting > 0 ? List.of(readyTile, waitingTile) : List.of(readyTile));
  }

  private int stuckRefunds(OpenWork work, int transfers) {
    return work.stuckRefunds() == 0 || transfers == 0
        ? work.stuckRefunds()
        : Math.min(
            OpenWork.MAX_COUNT,
            refunds.stuck(PageRequest.oldestFirst(OpenWork.MAX_COUNT)).items().size());
  }

  private Page<Order> newest(OrderState state) {
    return engine
        .orders()
        .page(OrderQuery.all().inState(state), PageRequest.newestFirst(MAX_ORDERS));
  }

  private Optional<Html> onHold(Page<Order> unpaid, OpenWork work) {
    OrderState state = OrderState.ON_HOLD;
    List<Page<Order>> pages = new ArrayList<>(List.of(unpaid, newest(state)));
    if (work.reversedOrders() > 0) {
      pages.add(newest(OrderState.PAYMENT_REVERSED));
    }
    return Optional.of(
            pages.stream()
                .flatMap(page -> page.items().stream())
                .filter(OrderStates::isOnHold)
                .count())
        .filter(count -> count > 0)
        .map(
            count ->
                tile(
                    state,
                    count.intValue(),
                    pages.stream().anyMatch(page -> page.next().isPresent())))
        .map(tile -> tile.link("orders?state=" + state, "is-notice"));
  }

  private Html awaitingPayment(Page<Order> page) {
    OrderState state = OrderState.AWAITING_PAYMENT;
    return tile(state, page.items().size(), page.next().isPresent())
        .link("orders?state=" + state, page.items().isEmpty() ? "is-closed" : "is-open");
  }

  private DashboardTile tile(Enum<?> label, int count, boolean hasMore) {
    int shown = Math.min(count, MAX_ORDERS);
    return DashboardTile.of(context, label, shown, hasMore ? shown : MAX_ORDERS);
  }

  private Html openInvoices() {
    Page<OpenInvoice> page =
        engine.reports().openInvoices(context.zone(), PageRequest.oldestFirst(MAX_INVOICES));
    int count = page.items().size();
    return DashboardTile.of(
            context, Message.OPEN_INVOICES, count, page.next().isPresent() ? count : MAX_INVOICES)
        .link(Addresses.OPEN_INVOICES, count == 0 ? "is-closed" : "is-notice");
  }

  private Html problem(Message label, int count, String list) {
    return DashboardTile.of(context, label, count, OpenWork.MAX_COUNT)
        .link(list, count == 0 ? "is-closed" : "is-problem");
  }
}
