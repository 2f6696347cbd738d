package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.orderlist.OrderListFilter.OrderSearchResult;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.ConsolePage;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.PageRequest;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the orders to ship for printing, oldest first, with one packing slip per sheet. */
public record PackingSlipsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {

  private static final int MAX_SLIPS = 100;
  private static final Duration SEARCH_TIME_LIMIT = Duration.ofSeconds(5);

  @Override
  public Html content(PageContext context) {
    Map<String, String> parameters = new HashMap<>(context.parameters());
    parameters.put("state", OrderState.AWAITING_SHIPMENT.name());
    return reads.read(
        () -> slips(context.withParameters(parameters)), PageReadLimiter.SCAN_TIMEOUT, context);
  }

  private Html slips(PageContext context) {
    OrderSearchResult found =
        new OrderListFilter(engine, context, clock)
            .find(
                EnumSet.of(OrderState.AWAITING_SHIPMENT),
                OrderStates::canShip,
                MAX_SLIPS,
                SEARCH_TIME_LIMIT);
    Map<OrderId, Map<String, String>> metadata =
        engine.orders().metadata(found.orders().stream().map(Order::id).toList());
    Map<ProductOptionId, ProductOption> options = options(found.orders());
    List<PackingSlip> slips =
        found.orders().stream()
            .map(
                order ->
                    new PackingSlip(
                        order, metadata.getOrDefault(order.id(), Map.of()), options, context))
            .toList();
    return tag(
        "div",
        instructions(found, slips, new LocalizedHtml(context)),
        slips.stream().map(PackingSlip::render).toList());
  }

  /** Renders the part that is only on the screen. */
  private static Html instructions(
      OrderSearchResult found, List<PackingSlip> slips, LocalizedHtml html) {
    PageContext context = html.context();
    Map<String, String> filter = context.parameters(OrderListFilter.FIELDS);
    PageRequest next = found.next();
    return tag(
        "section",
        Map.of("class", "unprinted"),
        tag("h2", context.translate(Message.SLIP_COUNT, found.orders().size())),
        html.hint(Message.SLIPS_HINT),
        missingAddresses(slips, context),
        next == null
            ? null
            : Html.note(
                "review",
                List.of(
                    context.translate(Message.MORE_SLIPS),
                    " ",
                    nextSlips(
                        Addresses.of(Addresses.PACKING_SLIPS, filter, "from", next.token()),
                        context))),
        shipment(found.orders(), html, html.link(Addresses.of("orders", filter), Message.BACK)));
  }

  private static @Nullable Html missingAddresses(List<PackingSlip> slips, PageContext context) {
    String orders =
        slips.stream()
            .filter(PackingSlip::lacksAddress)
            .map(slip -> slip.order().id().toString())
            .collect(Collectors.joining(", "));
    String keys = String.join(", ", context.rules().addressKeys());
    return orders.isEmpty()
        ? null
        : Html.note("review", context.translate(Message.MISSING_ADDRESSES, orders, keys));
  }

  /** Links to a new tab, because going back would load a form for other orders than the printed. */
  private static Html nextSlips(String url, PageContext context) {
    return tag("a", Map.of("href", url, "target", "_blank"), context.translate(Message.NEXT_SLIPS));
  }

  private static Html shipment(List<Order> orders, LocalizedHtml html, Html back) {
    if (orders.isEmpty() || !html.context().mayTake(BulkType.SHIP.code)) {
      return back;
    }
    List<DisplayedOrder> printed = BulkShipment.displayed(orders);
    Html tracking =
        new TrackingFields(html.context())
            .table(orders.stream().map(Order::id).toList(), id -> null);
    return tag(
        "div",
        html.hint(Message.SHIP_SLIPS_HINT),
        new BulkForm(BulkType.SHIP, html, printed, back).first(Map.of(), List.of(tracking)));
  }

  private Map<ProductOptionId, ProductOption> options(List<Order> orders) {
    List<ProductOptionId> ids =
        orders.stream()
            .flatMap(OptionUnits::toShip)
            .map(units -> units.first().optionId())
            .distinct()
            .toList();
    return new BatchReads(engine).options(ids);
  }
}
