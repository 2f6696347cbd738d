package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderDetails;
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
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Renders the orders to ship for printing, oldest first, with one packing slip per sheet.
 *
 * <p>tracking.js adds the printed orders and their versions to the page's address. Going back or
 * reloading therefore cannot load a form for other orders than the printed ones.
 */
public record PackingSlipsPage(OrderingEngine engine, PageReadLimiter reads, Clock clock)
    implements ConsolePage {

  private static final int MAX_SLIPS = 100;
  private static final Duration SEARCH_TIME_LIMIT = Duration.ofSeconds(5);

  private static final String PRINTED = "printed";
  private static final String NEXT = "next";

  /**
   * The orders of one page.
   *
   * @param printed all orders, in the versions in which they were first shown
   * @param ready the orders that are still as printed, and can ship
   * @param obstacles why the other orders cannot ship
   * @param next the token of the next page, or an empty string
   */
  private record Batch(
      List<DisplayedOrder> printed,
      List<Order> ready,
      Map<OrderId, Map<String, String>> metadata,
      Map<OrderId, Message> obstacles,
      String next) {}

  @Override
  public Html content(PageContext context) {
    Map<String, String> parameters = new HashMap<>(context.parameters());
    parameters.put("state", OrderState.AWAITING_SHIPMENT.name());
    return reads.read(
        () -> slips(context.withParameters(parameters)), PageReadLimiter.SCAN_TIMEOUT, context);
  }

  private Batch current(PageContext context) {
    OrderSearchResult found =
        new OrderListFilter(engine, context, clock)
            .find(
                EnumSet.of(OrderState.AWAITING_SHIPMENT),
                OrderStates::canShip,
                MAX_SLIPS,
                SEARCH_TIME_LIMIT);
    PageRequest next = found.next();
    Map<OrderId, Map<String, String>> metadata =
        engine.orders().metadata(found.orders().stream().map(Order::id).toList());
    return new Batch(
        new BulkShipment(engine, clock, context).displayed(found.orders(), metadata),
        found.orders(),
        metadata,
        Map.of(),
        next == null ? "" : next.token());
  }

  private Batch earlier(PageContext context) {
    List<DisplayedOrder> printed =
        DisplayedOrder.decode(context, PRINTED).stream().limit(MAX_SLIPS).toList();
    Map<OrderId, OrderDetails> details =
        engine.orders().details(printed.stream().map(DisplayedOrder::id).toList());
    Set<OrderId> waiting =
        new BatchReads(engine)
            .waitingForStock(details.values().stream().map(OrderDetails::order).toList());
    List<Order> ready = new ArrayList<>();
    Map<OrderId, Map<String, String>> metadata = new HashMap<>();
    Map<OrderId, Message> obstacles = new HashMap<>();
    for (DisplayedOrder shown : printed) {
      OrderDetails now = context.require(Optional.ofNullable(details.get(shown.id())));
      Message obstacle = new BulkShipment(engine, clock, context).obstacle(shown, now, waiting);
      if (obstacle == null) {
        ready.add(now.order());
        metadata.put(shown.id(), now.metadata());
      } else {
        obstacles.put(shown.id(), obstacle);
      }
    }
    return new Batch(printed, ready, metadata, obstacles, context.parameter(NEXT));
  }

  private Html slips(PageContext context) {
    Batch batch = context.parameter(PRINTED).isEmpty() ? current(context) : earlier(context);

    Map<ProductOptionId, ProductOption> options = options(batch.ready());
    List<PackingSlip> slips =
        batch.ready().stream()
            .map(
                order ->
                    new PackingSlip(
                        order,
                        batch.metadata().getOrDefault(order.id(), Map.of()),
                        options,
                        context))
            .toList();
    return tag(
        "div",
        instructions(batch, slips, new LocalizedHtml(context)),
        slips.stream().map(PackingSlip::render).toList());
  }

  /** Renders the part that is only on the screen. */
  private static Html instructions(Batch batch, List<PackingSlip> slips, LocalizedHtml html) {
    PageContext context = html.context();
    Map<String, String> filter = context.parameters(OrderListFilter.FIELDS);
    return tag(
        "section",
        Map.of("class", "unprinted"),
        tag("h2", context.translate(Message.SLIP_COUNT, slips.size())),
        html.hint(Message.SLIPS_HINT),
        context.parameter(PRINTED).isEmpty()
            ? null
            : Html.note(
                "review",
                List.of(
                    context.translate(Message.EARLIER_SLIPS),
                    " ",
                    html.link(
                        Addresses.of(Addresses.PACKING_SLIPS, filter), Message.CURRENT_SLIPS))),
        missingAddresses(slips, context),
        batch.next().isEmpty()
            ? null
            : Html.note(
                "review",
                List.of(
                    context.translate(Message.MORE_SLIPS),
                    " ",
                    nextSlips(
                        Addresses.of(Addresses.PACKING_SLIPS, filter, "from", batch.next()),
                        context))),
        shipment(batch, html, html.link(Addresses.of("orders", filter), Message.BACK)));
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

  /** Links to a new tab, so that this page stays open for shipping. */
  private static Html nextSlips(String url, PageContext context) {
    return tag("a", Map.of("href", url, "target", "_blank"), context.translate(Message.NEXT_SLIPS));
  }

  private static Html shipment(Batch batch, LocalizedHtml html, Html back) {
    PageContext context = html.context();
    if (batch.printed().isEmpty() || !context.mayTake(BulkType.SHIP.code)) {
      return back;
    }
    Html fields =
        new TrackingFields(context)
            .table(
                batch.printed().stream().map(DisplayedOrder::id).toList(),
                batch.obstacles(),
                Map.of());
    List<DisplayedOrder> skipped =
        batch.printed().stream().filter(each -> batch.obstacles().containsKey(each.id())).toList();
    List<DisplayedOrder> ready =
        batch.printed().stream().filter(each -> !skipped.contains(each)).toList();
    return tag(
        "div",
        Map.of("data-address", address(batch, context)),
        html.hint(Message.SHIP_SLIPS_HINT),
        batch.ready().isEmpty()
            ? List.of(fields, back)
            : new BulkForm(BulkType.SHIP, html, ready, back)
                .first(Map.of("skipped", DisplayedOrder.encode(skipped)), List.of(fields)));
  }

  private static String address(Batch batch, PageContext context) {
    Map<String, String> parameters = context.parameters(OrderListFilter.FIELDS);
    parameters.put(NEXT, batch.next());
    return Addresses.of(
        Addresses.PACKING_SLIPS, parameters, PRINTED, DisplayedOrder.encode(batch.printed()));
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
