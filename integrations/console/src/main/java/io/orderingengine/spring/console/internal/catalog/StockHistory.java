package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders one page of an option's stock history. The engine stores an arrival, and a change that
 * touches a shortage, as two entries; the page shows each as one row.
 */
record StockHistory(Catalog catalog, LocalizedHtml html) {
  private static final int PAGE_SIZE = 20;

  // The reasons that the engine writes itself; see StockEntry.
  private static final String INCOMING = "incoming";
  private static final String SHORTAGE = "shortage";
  private static final String NOT_RESTOCKED = "not restocked";

  List<Object> of(ProductOptionId option) {
    Position from = html.pageRequest("history", PageRequest.newestFirst(1)).after();
    // One entry more completes the last row.
    var request = new PageRequest(PAGE_SIZE + 1, /* newestFirst= */ true, from);
    Page<StockEntry> page = catalog.stockHistory(option, request);
    List<StockEntry> entries = page.items();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    int shown = 0;
    while (shown < Math.min(PAGE_SIZE, entries.size())) {
      StockEntry later = entries.get(shown++);
      List<@Nullable Object> pair = shown < entries.size() ? pair(entries.get(shown), later) : null;
      rows.add(pair == null ? single(later) : pair);
      shown += pair == null ? 0 : 1;
    }
    Optional<PageRequest> next = page.next();
    if (shown < entries.size()) {
      StockEntry last = entries.get(shown - 1);
      next = Optional.of(request.after(new Position(last.createdAt(), last.id())));
    }
    return List.of(
        html.table(List.of(Message.CREATED, Message.AVAILABLE_CHANGE, Message.REASON), rows),
        html.nextPageLink(
            EntityType.OPTION.url(option.value()) + "&history=", new Page<>(entries, next)));
  }

  /** Returns one row for two entries of the same change, or null if they are unrelated. */
  private @Nullable List<@Nullable Object> pair(StockEntry first, StockEntry second) {
    if (!first.createdAt().equals(second.createdAt())
        || Long.signum(first.units()) == Long.signum(second.units())) {
      return null;
    }
    long net = first.units() + second.units();
    long units = Math.abs(second.units());
    if (SHORTAGE.equals(second.reason())) {
      return row(
          first,
          net,
          second.units() > 0 ? Message.HISTORY_SHORTAGE : Message.HISTORY_COVERED,
          units);
    } else if (INCOMING.equals(first.reason())
        && first.units() < 0
        && net == 0
        && second.orderId() == null) {
      return row(
          second,
          0,
          NOT_RESTOCKED.equals(second.reason())
              ? Message.HISTORY_GIVEN_UP
              : Message.HISTORY_ARRIVED,
          units);
    }
    return null;
  }

  private List<@Nullable Object> row(StockEntry entry, long change, Message text, long units) {
    return Arrays.asList(
        entry.createdAt(),
        new StockFigure(change),
        tag("div", tag("div", html.context().translate(text, units)), cause(entry)));
  }

  private List<@Nullable Object> single(StockEntry entry) {
    return Arrays.asList(entry.createdAt(), new StockFigure(entry.units()), cause(entry));
  }

  private @Nullable Object cause(StockEntry entry) {
    PageContext context = html.context();
    if (entry.orderId() != null) {
      return tag(
          "span",
          context.translate(Message.ORDER),
          " ",
          Links.to(EntityType.ORDER, entry.orderId()));
    } else if (INCOMING.equals(entry.reason())) {
      return context.translate(
          entry.units() > 0 ? Message.HISTORY_ANNOUNCED : Message.HISTORY_WITHDRAWN);
    }
    return NOT_RESTOCKED.equals(entry.reason())
        ? context.translate(Message.HISTORY_NOT_RESTOCKED)
        : entry.reason();
  }
}
