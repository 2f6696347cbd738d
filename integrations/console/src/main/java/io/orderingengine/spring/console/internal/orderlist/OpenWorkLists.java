package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.report.OpenInvoice;
import io.orderingengine.report.Reports;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.ListedStates;
import io.orderingengine.spring.console.internal.order.OrderMoney;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.orderaction.ShipmentActions;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.CsvFile;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The pages that list the orders, balances and stock shortages that need an operator, oldest first.
 * Stuck refunds and dead letters have their own page classes.
 */
public record OpenWorkLists(OrderingEngine engine, PageReadLimiter reads) {
  private static final PageRequest OLDEST = PageRequest.oldestFirst(50);

  /**
   * The title, hint and query of one list page.
   *
   * @param path the URL of the page
   */
  private record Listing<T>(
      String path, Message title, Message hint, BiFunction<Reports, PageRequest, Page<T>> source) {}

  public Html reversedOrders(PageContext context) {
    return show(
        new Listing<>(
            "reversed-orders",
            Message.REVERSED_ORDERS,
            Message.REVERSED_ORDERS_HINT,
            Reports::reversedOrders),
        orderColumns(Message.CREATED),
        order -> row(context, order, order.createdAt()),
        context);
  }

  public Html openInvoices(PageContext context) {
    return show(
        new Listing<>(
            Addresses.OPEN_INVOICES,
            Message.OPEN_INVOICES,
            Message.OPEN_INVOICES_HINT,
            (reports, page) -> reports.openInvoices(context.zone(), page)),
        List.of(
            Message.ORDER,
            Message.CUSTOMER,
            Message.INVOICE_DATE,
            Message.DUE_DATE,
            Message.AGE,
            Message.AMOUNT_DUE,
            Message.CHANGE),
        invoice ->
            Arrays.asList(
                Links.to(invoice.order().id()),
                Links.toCustomer(engine, invoice.order()),
                invoice.issuedOn(),
                dueDate(invoice, context),
                context.days(invoice.ageInDays()),
                invoice.order().toPay(),
                new LocalizedHtml(context)
                    .actionLink("confirm", Message.RECORD_PAYMENT, invoice.order(), Map.of())),
        () -> invoiceTotal(new LocalizedHtml(context)),
        context);
  }

  private Html invoiceTotal(LocalizedHtml html) {
    PageContext context = html.context();
    Page<OpenInvoice> all =
        engine
            .reports()
            .openInvoices(context.zone(), PageRequest.oldestFirst(PageRequest.MAX_SIZE));
    Money due = OrderMoney.sum(all.items().stream().map(each -> each.order().toPay()));
    Message total = all.next().isEmpty() ? Message.INVOICES_TOTAL : Message.OLDEST_INVOICES_TOTAL;
    return Html.note(
        "links count",
        List.of(
            Html.tag("b", context.translate(total, all.items().size(), context.format(due))),
            html.link(Addresses.OPEN_INVOICES + ".csv", Message.EXPORT)));
  }

  public CsvFile openInvoiceFile(PageContext context) {
    return new CsvFile(
        "open-invoices.csv",
        Stream.of(
                Message.ORDER,
                Message.EXTERNAL_ID,
                Message.CUSTOMER_ID,
                Message.INVOICE_DATE,
                Message.DUE_DATE,
                Message.AMOUNT_DUE,
                Message.DOCUMENT_KEY)
            .map(context::label)
            .toList(),
        Page.stream(
                PageRequest.oldestFirst(PageRequest.MAX_SIZE),
                page -> engine.reports().openInvoices(context.zone(), page))
            .map(
                each ->
                    Arrays.asList(
                        each.order().id().value(),
                        each.order().externalId(),
                        each.order().userId().value(),
                        each.issuedOn(),
                        each.dueOn(),
                        each.order().toPay(),
                        each.key())));
  }

  private static Object dueDate(OpenInvoice invoice, PageContext context) {
    LocalDate due = invoice.dueOn();
    if (due == null) {
      return Message.ON_DELIVERY;
    }
    return invoice.issuedOn().plusDays(invoice.ageInDays()).isAfter(due)
        ? Html.tag("span", due, " ", StatusBadge.PROBLEM.of(Message.OVERDUE, context))
        : due;
  }

  public Html refundedUnshippedOrders(PageContext context) {
    return show(
        new Listing<>(
            "refunded-unshipped-orders",
            Message.REFUNDED_UNSHIPPED,
            Message.REFUNDED_UNSHIPPED_HINT,
            Reports::refundedUnshippedOrders),
        orderColumns(Message.CREATED),
        order -> row(context, order, order.createdAt()),
        context);
  }

  public Html overdueOrders(PageContext context) {
    return show(
        new Listing<>(
            "overdue-orders",
            Message.OVERDUE_ORDERS,
            Message.OVERDUE_ORDERS_HINT,
            Reports::overdueOrders),
        orderColumns(Message.EXPIRES),
        order -> row(context, order, order.expiresAt()),
        context);
  }

  public Html strandedBalances(PageContext context) {
    var html = new LocalizedHtml(context);
    return show(
        new Listing<>(
            "stranded-balances",
            Message.STRANDED_BALANCES,
            Message.STRANDED_BALANCES_HINT,
            Reports::strandedBalances),
        List.of(Message.CUSTOMER, Message.BALANCE, Message.CHANGE),
        balance ->
            Arrays.asList(
                Links.to(EntityType.CUSTOMER, balance.userId().value()),
                balance.amount(),
                html.actionLink("pay-out", Message.PAY_OUT, Map.of("id", balance.userId()))),
        context);
  }

  public Html shortages(PageContext context) {
    var html = new LocalizedHtml(context);
    return show(
        new Listing<>("shortages", Message.SHORTAGES, Message.SHORTAGES_HINT, Reports::shortages),
        List.of(Message.OPTION, Message.LAST_COUNT, Message.MISSING_UNITS, Message.CHANGE),
        shortage ->
            Arrays.asList(
                Links.to(EntityType.OPTION, shortage.optionId().value(), shortage.name()),
                shortage.countedAt(),
                shortage.units(),
                actions(html, shortage.optionId())),
        context);
  }

  private static Html actions(LocalizedHtml html, ProductOptionId option) {

    return Html.tag(
        "span",
        Map.of("class", "links"),
        html.actionLink("stock", Message.CHANGE_STOCK, Map.of("id", option)),
        UnitScope.MISSING.link(html, Map.of("option", option)),
        html.link("orders?option=" + option, Message.ORDERS));
  }

  private static List<Message> orderColumns(Message time) {
    return List.of(
        Message.ORDER,
        time,
        Message.CUSTOMER,
        Message.STATUS,
        Message.ITEMS,
        Message.AMOUNT_DUE,
        Message.CHANGE);
  }

  private List<@Nullable Object> row(PageContext context, Order order, @Nullable Instant time) {
    return Arrays.asList(
        Links.to(order.id()),
        time,
        Links.toCustomer(engine, order),
        ListedStates.of(engine, List.of(order)).state(context, order),
        DisplayedItems.of(engine, order).summary(),
        order.toPay(),
        nextSteps(new LocalizedHtml(context), order));
  }

  /**
   * Links to the usual next steps, without a query. Each form asks the engine whether its action is
   * possible.
   */
  private static Html nextSteps(LocalizedHtml html, Order order) {
    List<Html> links = new ArrayList<>();
    if (OrderStates.canShip(order)) {
      links.add(html.actionLink("ship", Message.SHIP, order, Map.of()));
    }
    if (ShipmentActions.offersRecordLeft(order, html.context())) {
      links.add(html.actionLink("already-left", Message.RECORD_LEFT, order, Map.of()));
    }
    if (order.toPay().isPositive()) {
      links.add(html.actionLink("confirm", Message.RECORD_PAYMENT, order, Map.of()));
    }
    if (OrderStates.isDebt(order) && !OrderStates.hasUnitsToShip(order)) {
      links.add(html.actionLink("write-off", Message.WRITE_OFF, order, Map.of()));
    } else if (OrderStates.hasShippedUnits(order)) {
      links.add(html.actionLink("refund-items", Message.REFUND_ITEMS, order, Map.of()));
    } else {
      links.add(html.actionLink("cancel", Message.CANCEL_ORDER, order, Map.of()));
    }
    return Html.tag("p", Map.of("class", "links"), links);
  }

  private <T> Html show(
      Listing<T> list,
      List<Message> columns,
      Function<T, List<@Nullable Object>> row,
      PageContext context) {
    return show(list, columns, row, () -> Html.NOTHING, context);
  }

  private <T> Html show(
      Listing<T> list,
      List<Message> columns,
      Function<T, List<@Nullable Object>> row,
      Supplier<Html> summary,
      PageContext context) {
    var html = new LocalizedHtml(context);
    return reads.read(
        () -> {
          Page<T> page = list.source.apply(engine.reports(), html.pageRequest("from", OLDEST));
          return html.section(
              list.title,
              html.hint(list.hint),
              summary.get(),
              html.table(columns, page.items().stream().map(row).toList()),
              html.nextPageLink(list.path + "?from=", page));
        },
        context);
  }
}
