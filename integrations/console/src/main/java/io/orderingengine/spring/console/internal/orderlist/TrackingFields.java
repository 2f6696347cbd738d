package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.SearchText;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The optional tracking numbers of a bulk shipment, in one field per order. */
record TrackingFields(PageContext context) {
  private static final String PREFIX = "tracking-";

  /** Names the duplicates that the operator has seen, because two orders can share a parcel. */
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

  /**
   * Renders the script, and a disabled default button, so that Enter submits nothing even without
   * it.
   */
  static Html scannerSupport() {
    return tag(
        "div",
        Map.of("hidden", ""),
        tag("button", Map.of("disabled", "")),
        tag("script", Map.of("src", "tracking.js", "defer", "")));
  }

  Html table(List<OrderId> orders, Function<OrderId, @Nullable String> problem) {
    return tag(
        "div",
        scannerSupport(),
        new LocalizedHtml(context)
            .table(
                List.of(Message.ORDER, Message.OPTIONAL_TRACKING),
                orders.stream()
                    .map(id -> List.of(Links.to(id), field(id, problem.apply(id))))
                    .toList()));
  }

  private String number(OrderId id) {
    return context.parameter(PREFIX + id);
  }

  NewShipment shipment(OrderId id) {
    return number(id).isEmpty() ? NewShipment.ofRest() : NewShipment.ofRest().reference(number(id));
  }

  /** Returns the fields that a later batch needs. */
  Map<String, String> entered() {
    return context.parameters(
        context.parameters().keySet().stream()
            .filter(name -> name.startsWith(PREFIX) || name.equals(NOTICED))
            .toArray(String[]::new));
  }

  /** Returns the fields again if a number is invalid or a new duplicate, and otherwise null. */
  @Nullable Html objection(List<OrderId> orders) {
    Map<String, Long> uses =
        orders.stream()
            .filter(id -> !number(id).isEmpty())
            .collect(Collectors.groupingBy(this::folded, Collectors.counting()));
    List<OrderId> twice =
        orders.stream().filter(id -> uses.getOrDefault(folded(id), 0L) > 1).toList();
    Set<String> noticed = new HashSet<>(List.of(context.parameter(NOTICED).split("_", -1)));
    if (twice.stream().map(this::mark).allMatch(noticed::contains)
        && orders.stream().allMatch(this::isValid)) {
      return null;
    }
    return tag(
        "div",
        Html.hidden(
            Map.of(NOTICED, twice.stream().map(this::mark).collect(Collectors.joining("_")))),
        Html.alert("notice", context.translate(Message.CHECK_TRACKING)),
        table(orders, id -> problem(id, uses.getOrDefault(folded(id), 0L))));
  }

  private @Nullable String problem(OrderId id, long uses) {
    if (!isValid(id)) {
      return context.translate(Message.TRACKING_INVALID);
    }
    return uses > 1 ? context.translate(Message.TRACKING_TWICE) : null;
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
