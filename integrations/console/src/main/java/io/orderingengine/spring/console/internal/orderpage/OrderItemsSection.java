package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Edit;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.orderaction.ShipmentActions;
import io.orderingengine.spring.console.internal.orderedit.EditLines;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders an order's items with what has happened to their units, and then its shipments. */
record OrderItemsSection(OrderForm form, DisplayedItems items, @Nullable ReceiptTax tax) {
  Html render(List<Shipment> shipments, List<Edit> edits) {
    List<OrderItem> all = form.order().items();
    Map<ProductOptionId, ProductOption> options =
        new BatchReads(form.engine())
            .options(all.stream().map(OrderItem::optionId).distinct().toList());
    Map<ProductOptionId, Long> waiting = form.waitingUnits();
    return tag(
        "section",
        Map.of("class", "items"),
        tag("h2", translate(Message.ITEMS)),
        toPack(waiting),
        tag(
            "ul",
            all.stream()
                .map(item -> item(item, options.get(item.optionId()), waitingOf(item, waiting)))
                .toList()),
        EditLines.section(form, edits),
        shipments.isEmpty() ? null : tag("h3", translate(Message.SHIPMENTS)),
        shipments.isEmpty() ? null : tag("ul", shipments.stream().map(this::shipment).toList()));
  }

  /** Lists what to pack if that is not simply the whole order. */
  private @Nullable Html toPack(Map<ProductOptionId, Long> waiting) {
    Order order = form.order();
    String ready =
        OptionUnits.toShip(order)
            .filter(units -> units.ready(waiting) > 0)
            .map(units -> units.ready(waiting) + " × " + units.name())
            .collect(Collectors.joining("; "));
    boolean isWhole =
        waiting.isEmpty()
            && order.items().stream().allMatch(item -> item.toShip() == item.quantity());
    return !OrderStates.canShip(order) || isWhole || ready.isEmpty()
        ? null
        : Html.note("review", translate(Message.TO_PACK, ready));
  }

  /**
   * Returns an item's waiting units. After an exchange, several items can have one option, and the
   * newest items wait.
   */
  private long waitingOf(OrderItem item, Map<ProductOptionId, Long> waiting) {
    long newer =
        form.order().items().stream()
            .filter(each -> each.optionId().equals(item.optionId()) && each.id() > item.id())
            .mapToLong(OrderItem::toShip)
            .sum();
    return Math.max(0, Math.min(item.toShip(), waiting.getOrDefault(item.optionId(), 0L) - newer));
  }

  private String translate(Message message, Object... values) {
    return form.context().translate(message, values);
  }

  private Html item(OrderItem item, @Nullable ProductOption option, long waiting) {
    PageContext context = form.context();
    if (form.order().topsUpBalance()) {
      return tag(
          "li",
          tag("div", tag("b", Names.of(item))),
          tag("span", Map.of("class", "number"), context.format(item.unitPrice())));
    }
    String sku = option == null ? null : option.externalId();
    Optional<OrderItem> replaced = items.replacedBy(item);
    String price =
        replaced
            .map(old -> translate(Message.REPLACEMENT_FOR, Names.of(old)))
            .orElseGet(() -> translate(Message.EACH, context.format(item.unitPrice())));
    String rate = tax == null ? null : " · " + tax.rateOf(item);
    String worth =
        item.refundedAmount().isPositive() && item.discountShare().isPositive()
            ? " · " + translate(Message.WORTH_REFUNDED, context.format(item.refundedAmount()))
            : null;
    Money amount = Money.of(item.unitPrice().amount() * item.quantity());
    return tag(
        "li",
        tag(
            "div",
            tag(
                "b",
                item.quantity() + " × ",
                Links.to(EntityType.OPTION, item.optionId().value(), Names.of(item))),
            tag(
                "small",
                sku == null ? null : translate(Message.SKU, sku) + " · ",
                price,
                rate,
                worth),
            tag("div", Map.of("class", "marks"), marks(item, waiting))),
        replaced.isPresent()
            ? null
            : tag("span", Map.of("class", "number"), context.format(amount)));
  }

  /** Returns what has happened to the item's units. */
  private List<Html> marks(OrderItem item, long waiting) {
    List<Html> marks = new ArrayList<>();
    long remaining = item.quantity() - item.refunded();
    long refunded = item.refunded() - items.exchangedUnits(item);
    boolean isCancelled = form.order().status() == OrderStatus.CANCELLED;
    boolean wereAllShipped = item.shipped() + item.toShip() == item.quantity();
    boolean mayShip = OrderStates.canShip(form.order());
    mark(
        marks,
        mayShip ? StatusBadge.OPEN : StatusBadge.CLOSED,
        mayShip ? Message.MARK_TO_SHIP : Message.MARK_RESERVED,
        item.toShip() - waiting);
    mark(marks, StatusBadge.NOTICE, Message.MARK_WAITING, waiting);
    mark(marks, StatusBadge.GOOD, Message.MARK_SHIPPED, item.shipped());
    mark(marks, StatusBadge.CLOSED, Message.MARK_CANCELLED, isCancelled ? remaining : 0);
    mark(
        marks,
        StatusBadge.CLOSED,
        wereAllShipped ? Message.MARK_RETURNED : Message.MARK_TAKEN_OFF,
        refunded);
    items.exchanges().stream()
        .filter(exchange -> exchange.returnedItemId() == item.id())
        .map(
            exchange ->
                translate(
                    Message.MARK_EXCHANGED,
                    exchange.quantity(),
                    items.nameOf(exchange.replacementItemId())))
        .forEach(text -> marks.add(StatusBadge.CLOSED.of(text)));
    return marks;
  }

  private void mark(List<Html> marks, StatusBadge color, Message text, long units) {
    if (units > 0) {
      marks.add(color.of(translate(text, units)));
    }
  }

  private Html shipment(Shipment shipment) {
    String reference = shipment.reference();
    return tag(
        "li",
        tag(
            "div",
            ShipmentActions.lines(form.order(), shipment).map(line -> tag("div", line)).toList(),
            shipment.voidedAt() == null ? null : StatusBadge.CLOSED.of(translate(Message.VOIDED)),
            tag(
                "small",
                LocalizedHtml.time(shipment.createdAt()),
                reference == null ? null : " · " + translate(Message.TRACKING, reference)),
            OrderStates.isActive(form.order(), shipment) ? corrections(shipment) : null));
  }

  private Html corrections(Shipment shipment) {
    Map<String, Object> ids = Map.of("shipment", shipment.id());
    LocalizedHtml html = form.html();
    return tag(
        "p",
        Map.of("class", "actions minor"),
        html.actionLink("tracking", Message.CHANGE_TRACKING, form.order(), ids),
        form.preview().voidShipment(shipment).isOffered()
            ? html.actionLink("void-shipment", Message.VOID_SHIPMENT, form.order(), ids)
            : null);
  }
}
