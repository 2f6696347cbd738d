package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.Comparator;
import java.util.List;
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
   * Returns the scope to which a list of an option's or a product's orders leads. A shortage, a
   * short delivery and the list of waiting orders must not suggest a refund of the units that the
   * shop has.
   */
  static UnitScope suggested(OrderingEngine engine, OrderListFilter filter) {
    if (filter.isWaiting()) {
      return MISSING;
    }
    boolean isShort =
        !expected(engine, filter.options()).isEmpty()
            || new BatchReads(engine)
                .options(filter.options()).values().stream()
                    .filter(option -> option.stock() == 0)
                    .anyMatch(option -> !engine.orders().missingUnits(option.id()).isEmpty());
    return isShort ? MISSING : UNSHIPPED;
  }

  /** Returns the sold units that are still incoming, for the options that have any. */
  static Map<ProductOption, Long> expected(OrderingEngine engine, List<ProductOptionId> ids) {
    var reads = new BatchReads(engine);
    Map<ProductOptionId, Long> incoming = reads.incoming(ids);
    Map<ProductOption, Long> sold =
        new TreeMap<>(Comparator.comparing(option -> option.id().value()));
    reads
        .options(List.copyOf(incoming.keySet()))
        .forEach((id, option) -> sold.put(option, incoming.getOrDefault(id, 0L) - option.stock()));
    sold.values().removeIf(units -> units <= 0);
    return sold;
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
