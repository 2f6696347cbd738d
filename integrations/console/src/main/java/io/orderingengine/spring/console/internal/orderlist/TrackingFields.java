package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.internal.orderaction.ShipmentActions;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of a bulk shipment: each order's optional tracking number, and its omission. */
record TrackingFields(PageContext context) {
  private static final String PREFIX = "tracking-";
  private static final String OMIT = "omit-";

  /** Names the duplicates that the operator has accepted, because two orders can share a parcel. */
  private static final String NOTICED = "noticed";

  /** Renders an order's field. tracking.js moves on at Enter, and points out duplicates at once. */
  Html field(OrderId id, @Nullable String problem) {
    return tag(
        "div",
        tag(
            "input",
            Map.of(
                "name", PREFIX + id,
                "value", number(id),
                "size", 18,
                "aria-label", context.translate(Message.TRACKING_OF_ORDER, id),
                "data-twice", context.translate(Message.TRACKING_TWICE))),
        tag("div", Map.of("class", "problem", "role", "status"), problem));
  }

  Html omission(OrderId id) {
    return tag(
        "input",
        Map.of("type", "checkbox", "name", OMIT + id),
        Map.of("aria-label", context.translate(Message.LEAVE_OUT_ORDER, id)),
        isOmitted(id) ? Map.of("checked", "") : null);
  }

  /**
   * Renders the script, the button's label for each number of orders, and a disabled default
   * button, so that Enter submits nothing even without the script.
   */
  Html scannerSupport(int orders) {
    String labels =
        IntStream.rangeClosed(0, orders)
            .mapToObj(count -> BulkForm.label(Message.SHIP_COUNT, count, context))
            .collect(Collectors.joining("\n"));
    return tag(
        "div",
        Map.of("hidden", "", "data-labels", labels),
        tag("button", Map.of("disabled", "")),
        tag("script", Map.of("type", "module", "src", "tracking.js")));
  }

  /** Renders the fields of the orders. An order with an obstacle shows it, and cannot ship. */
  Html table(List<OrderId> orders, Map<OrderId, Message> obstacles, Map<OrderId, String> problems) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (OrderId id : orders) {
      Message obstacle = obstacles.get(id);
      rows.add(
          Arrays.asList(
              Links.to(id),
              obstacle == null ? omission(id) : Html.note("notice", context.translate(obstacle)),
              field(id, problems.get(id))));
    }
    return tag(
        "div",
        scannerSupport(orders.size()),
        new LocalizedHtml(context)
            .table(List.of(Message.ORDER, Message.LEAVE_OUT, Message.OPTIONAL_TRACKING), rows));
  }

  String number(OrderId id) {
    return context.parameter(PREFIX + id);
  }

  boolean isOmitted(OrderId id) {
    return !context.parameter(OMIT + id).isEmpty();
  }

  NewShipment shipment(OrderId id) {
    return number(id).isEmpty() ? NewShipment.ofRest() : NewShipment.ofRest().reference(number(id));
  }

  /** Returns the fields that a later batch needs. */
  Map<String, String> entered() {
    return context.parameters(
        context.parameters().keySet().stream()
            .filter(
                name -> name.startsWith(PREFIX) || name.startsWith(OMIT) || name.equals(NOTICED))
            .toArray(String[]::new));
  }

  /** Returns the fields again if a number is invalid or a new duplicate, and otherwise null. */
  @Nullable Html objection(Orders stored, List<OrderId> orders) {
    List<OrderId> packed = orders.stream().filter(id -> !isOmitted(id)).toList();
    Map<OrderId, String> problems = new LinkedHashMap<>();
    Set<String> used = usedNumbers(stored, packed);
    packed.stream()
        .filter(id -> used.contains(number(id)))
        .forEach(
            id ->
                ShipmentActions.otherHolder(stored, id, number(id), context)
                    .ifPresent(text -> problems.put(id, text)));
    duplicates(packed).forEach(id -> problems.put(id, context.translate(Message.TRACKING_TWICE)));
    List<OrderId> twice = List.copyOf(problems.keySet());
    Set<String> noticed = new HashSet<>(List.of(context.parameter(NOTICED).split("_", -1)));
    if (twice.stream().map(this::mark).allMatch(noticed::contains)
        && packed.stream().allMatch(this::isValid)) {
      return null;
    }
    packed.stream()
        .filter(id -> !isValid(id))
        .forEach(id -> problems.put(id, context.translate(Message.TRACKING_INVALID)));
    String ids = problems.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
    return tag(
        "div",
        Html.hidden(numbersApartFrom(orders)),
        table(orders, Map.of(), problems),
        Html.alert("notice question", context.translate(Message.CHECK_TRACKING, ids)),
        twice.isEmpty() ? null : answer(twice));
  }

  private Set<String> usedNumbers(Orders stored, List<OrderId> orders) {
    List<String> numbers =
        orders.stream()
            .filter(id -> isValid(id) && !folded(id).isEmpty())
            .map(this::number)
            .toList();
    return BatchReads.chunks(numbers, PageRequest.MAX_SIZE).stream()
        .flatMap(some -> stored.usedShipmentReferences(some).stream())
        .collect(Collectors.toSet());
  }

  private List<OrderId> duplicates(List<OrderId> orders) {
    Map<String, Long> uses =
        orders.stream().collect(Collectors.groupingBy(this::folded, Collectors.counting()));
    return orders.stream()
        .filter(id -> !folded(id).isEmpty() && uses.getOrDefault(folded(id), 0L) > 1)
        .toList();
  }

  /** Returns the numbers of the orders that are already skipped, which the result names. */
  private Map<String, String> numbersApartFrom(List<OrderId> orders) {
    Map<String, String> numbers = entered();
    numbers.keySet().removeIf(name -> !name.startsWith(PREFIX));
    orders.forEach(id -> numbers.remove(PREFIX + id));
    return numbers;
  }

  /** Renders a checkbox, so that pressing the button again does not accept the duplicates. */
  private Html answer(List<OrderId> twice) {
    String marks = twice.stream().map(this::mark).collect(Collectors.joining("_"));
    return tag(
        "label",
        Map.of("class", "answer"),
        tag("input", Map.of("type", "checkbox", "name", NOTICED, "value", marks)),
        context.translate(Message.SHARE_A_PARCEL));
  }

  /** Returns whether the order has no number, or one of its shipments has that number. */
  boolean isStoredIn(OrderId id, List<Shipment> shipments) {
    return number(id).isEmpty()
        || shipments.stream()
            .filter(parcel -> parcel.voidedAt() == null)
            .flatMap(parcel -> Stream.ofNullable(parcel.reference()))
            .anyMatch(stored -> SearchText.foldReference(stored).equals(folded(id)));
  }

  private String folded(OrderId id) {
    return SearchText.foldReference(number(id));
  }

  private String mark(OrderId id) {
    return id + "." + folded(id).hashCode();
  }

  private boolean isValid(OrderId id) {
    try {
      var unused = shipment(id);
      return true;
    } catch (InvalidArgumentException tooLong) {
      return false;
    }
  }
}
