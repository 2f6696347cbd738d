package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.SearchText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prepares the actions that ship an order or correct a shipment. */
public record ShipmentActions(OrderingEngine engine) {

  private static final String UNITS = "units-";
  private static final String TRACKING = "tracking";

  /** Lets two tracking numbers fit into a note of {@link PageContext#MAX_NOTE} characters. */
  private static final int MAX_NOTED_TRACKING = 90;

  public PreparedAction ship(PageContext context) {
    return prepare(context, false);
  }

  /** Prepares the action that records a parcel despite a chargeback or a hold. */
  public PreparedAction recordLeft(PageContext context) {
    return prepare(context, true);
  }

  /** Returns false where the action would do the work of a hidden Ship. */
  public static boolean offersRecordLeft(Order order, PageContext context) {
    return OrderStates.isStoppedByReversal(order)
        || (OrderStates.isStoppedOnlyByHold(order) && !context.rules().isHidden("ship"));
  }

  private PreparedAction prepare(PageContext context, boolean hasLeft) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    if (OrderStates.canShip(order) || OrderStates.isStoppedOnlyByHold(order)) {
      context.requireNotHidden("ship");
    }
    LocalizedHtml html = form.html();
    Map<ProductOptionId, Long> waiting = hasLeft ? Map.of() : form.waitingUnits();
    Html inputs =
        tag(
            "div",
            waiting.isEmpty()
                ? null
                : Html.note("review", context.translate(Message.SHIP_WAITING_HINT)),
            html.table(
                List.of(
                    Message.ITEM,
                    Message.LEFT_TO_SHIP,
                    hasLeft ? Message.SHIPPED_UNITS : Message.UNITS_TO_SHIP),
                OptionUnits.toShip(order)
                    .map(units -> row(html, units, units.ready(waiting)))
                    .toList()),
            hasLeft
                ? Html.note(
                    "review",
                    context.translate(
                        OrderStates.isStoppedByReversal(order)
                            ? Message.RECORD_LEFT_HINT
                            : Message.RECORD_LEFT_HELD_HINT))
                : html.hint(Message.SHIP_HINT),
            new MetadataAction(form).list(),
            html.field(TRACKING, Message.OPTIONAL_TRACKING, ""));
    Message notShippable =
        OrderStates.isOnHold(order) ? Message.LEFT_OUT_HELD : Message.NOTHING_TO_SHIP;
    boolean isPossible = hasLeft ? OrderStates.canRecordLeft(order) : OrderStates.canShip(order);
    return new PreparedAction(
            context.parameter("list").isEmpty() ? form.target() : form.target(Addresses.TO_SHIP),
            inputs,
            () ->
                ActionResult.from(
                    form.keyedOrders().ship(order.id(), entered(form, hasLeft), context.keyOrNew()),
                    ActionResult::of))
        .withReview(review(form))
        .offeredIf(
            isPossible, context.translate(hasLeft ? Message.ONLY_AFTER_REVERSAL : notShippable))
        .withEngineReplay();
  }

  private static List<Object> row(LocalizedHtml html, OptionUnits units, long ready) {
    return List.of(
        units.name(),
        units.count(),
        html.units(UNITS + units.first().id(), units.name(), ready, units.count()));
  }

  /**
   * Returns the shipment entered in the form. A request without any quantity fields ships all
   * remaining units.
   */
  private static NewShipment entered(OrderForm form, boolean hasLeft) {
    PageContext context = form.context();
    NewShipment shipment = NewShipment.ofRest();
    for (OrderItem item : form.order().items()) {
      long units = context.quantityOrZero(UNITS + item.id());
      shipment = units == 0 ? shipment : shipment.item(item.optionId(), units);
    }
    if (shipment.items().isEmpty()
        && context.parameters().keySet().stream().anyMatch(name -> name.startsWith(UNITS))) {
      throw new InvalidInputException(context.translate(Message.NO_UNITS));
    }
    String tracking = context.parameter(TRACKING);
    shipment = tracking.isEmpty() ? shipment : shipment.reference(tracking);
    if (hasLeft) {
      return shipment.alreadyLeft();
    }
    // A script reports a warehouse's parcel, whose delivery may not have been counted yet.
    return form.isScripted() ? shipment : shipment.ifReady();
  }

  public PreparedAction voidShipment(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    Shipment shipment = shipment(form);
    String items = items(order, shipment);
    Html inputs =
        tag("div", Html.note("review", items), form.html().hint(Message.VOID_SHIPMENT_HINT));
    return new PreparedAction(
            form.target(),
            inputs,
            () ->
                form.orders()
                    .voidShipment(order.id(), shipment.id())
                    .map(after -> ActionResult.fromVersions(order, after)))
        .offeredIf(form.preview().voidShipment(shipment), context);
  }

  public PreparedAction changeTracking(PageContext context) {
    var form = OrderForm.read(engine, context);
    Order order = form.order();
    Shipment shipment = shipment(form);
    String typed = context.parameter(TRACKING);
    // A removed number is not kept, because removing it is part of erasing personal data.
    String change = typed.isEmpty() ? "" : noted(shipment.reference()) + " → " + noted(typed);
    Html field =
        form.html()
            .prefilled(
                TRACKING,
                Message.TRACKING_NUMBER,
                Objects.requireNonNullElse(shipment.reference(), ""));
    return new PreparedAction(
            form.target(),
            tag("div", tag("p", items(order, shipment)), field),
            () ->
                form.orders()
                    .withReason(context.reason(change))
                    .changeShipmentReference(
                        order.id(), shipment.id(), typed.isEmpty() ? null : typed)
                    .map(after -> ActionResult.fromVersions(order, after).withDetail(change)))
        .withReview(review(form));
  }

  private Review review(OrderForm form) {
    String number = form.context().parameter(TRACKING);
    try {
      return otherHolder(engine.orders(), form.order().id(), number, form.context())
          .map(Review::required)
          .orElse(Review.NO_OBJECTION);
    } catch (InvalidArgumentException reportedOnSubmit) {
      return Review.NO_OBJECTION;
    }
  }

  /** Says which other order has a tracking number already. */
  public static Optional<String> otherHolder(
      Orders orders, OrderId own, String number, PageContext context) {
    return Stream.of(number)
        .filter(typed -> !SearchText.foldReference(typed).isEmpty())
        .flatMap(typed -> orders.searchByShipmentReference(typed, 2).stream())
        .filter(order -> !order.id().equals(own))
        .findFirst()
        .map(order -> context.translate(Message.TRACKING_EARLIER, order.id()));
  }

  private static String noted(@Nullable String tracking) {
    if (tracking == null) {
      return "–";
    }
    return tracking.length() > MAX_NOTED_TRACKING
        ? "…" + tracking.substring(tracking.length() - MAX_NOTED_TRACKING)
        : tracking;
  }

  private Shipment shipment(OrderForm form) {
    long id = form.context().number("shipment");
    return form.context()
        .require(
            engine.orders().details(form.order().id()).orElseThrow().shipments().stream()
                .filter(each -> each.id() == id)
                .findAny());
  }

  private static String items(Order order, Shipment shipment) {
    return lines(order, shipment).collect(Collectors.joining(", "));
  }

  public static Stream<String> lines(Order order, Shipment shipment) {
    Map<ProductOptionId, String> names = new HashMap<>();
    order.items().forEach(item -> names.put(item.optionId(), Names.of(item)));
    return shipment.items().stream()
        .map(item -> item.quantity() + " × " + names.get(item.optionId()));
  }
}
