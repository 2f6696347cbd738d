package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which of an option's units "Refund only these units" takes. */
enum UnitScope {
  MISSING("missing", Message.MISSING_UNITS),
  UNSHIPPED("", Message.UNSHIPPED_UNITS),
  ALL("all", Message.ALL_UNITS);

  static final String FIELD = "units";

  final String code;
  final Message label;

  UnitScope(String code, Message label) {
    this.code = code;
    this.label = label;
  }

  static UnitScope of(PageContext context) {
    return Stream.of(values())
        .filter(scope -> scope.code.equals(context.parameter(FIELD)))
        .findAny()
        .orElseThrow(() -> new InvalidInputException(context.translate(Message.DAMAGED_FORM)));
  }

  /**
   * Returns the scope to which a list of an option's or a product's orders leads. A shortage, and
   * the list of waiting orders, must not suggest a refund of the units that the shop has.
   */
  static UnitScope suggested(OrderingEngine engine, OrderListFilter filter) {
    boolean isShort =
        filter.isWaiting()
            || new BatchReads(engine)
                .options(filter.options()).values().stream()
                    .filter(option -> option.stock() == 0)
                    .anyMatch(option -> !engine.orders().missingUnits(option.id()).isEmpty());
    return isShort ? MISSING : UNSHIPPED;
  }

  /** Returns a list's parameters with this scope. */
  Map<String, Object> with(Map<String, ?> filter) {
    Map<String, Object> parameters = new TreeMap<>(filter);
    if (!code.isEmpty()) {
      parameters.put(FIELD, code);
    }
    return parameters;
  }

  /** Links to the action, or returns null if the user may not take it. */
  @Nullable Html link(LocalizedHtml html, Map<String, ?> filter) {
    return html.actionLink(BulkType.REFUND_UNITS.code, Message.REFUND_UNITS, with(filter));
  }
}
