package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.spring.console.internal.fallback.TolerantReads;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders a product with its options, and an option with its stock. */
public record ProductView(OrderingEngine engine, LocalizedHtml html) {
  private static final PageRequest NEWEST = PageRequest.newestFirst(20);

  public Html of(Product product) {
    return html.section(
        Message.PRODUCT,
        html.definitionList(
            Message.ID, "" + product.id(),
            Message.NAME, Names.of(product),
            Message.EXTERNAL_ID, product.externalId(),
            Message.CREATED, product.createdAt()),
        html.table(
            List.of(
                Message.OPTION,
                Message.ID,
                Message.SKU_LABEL,
                Message.PRICE,
                Message.AVAILABLE,
                Message.PER_CUSTOMER,
                Message.FOR_SALE,
                Message.CHANGE),
            product.options().stream().map(this::row).toList()),
        tag(
            "p",
            Map.of("class", "links"),
            html.actionLink(
                "product-external-id", Message.CHANGE_EXTERNAL_ID, Map.of("id", product.id())),
            html.link("orders?product=" + product.id(), Message.ALL_ORDERS)));
  }

  /** Shows an option with its product and its stock history. */
  public Html of(ProductOption option) {
    Page<StockEntry> history =
        engine.catalog().stockHistory(option.id(), html.pageRequest("history", NEWEST));
    return tag(
        "div",
        engine.catalog().find(option.productId()).map(this::of).orElse(null),
        html.section(
            Message.STOCK,
            tag("p", option.value()),
            engine.catalog().stockLevel(option.id()).map(level -> stock(html, level)).orElse(null),
            new TolerantReads(engine).supportsIncomingUnits()
                ? tag(
                    "p",
                    html.actionLink(
                        StockActions.INCOMING, Message.CHANGE_INCOMING, Map.of("id", option.id())))
                : null,
            html.table(
                List.of(Message.CREATED, Message.AVAILABLE_CHANGE, Message.REASON),
                history.items().stream().map(ProductView::row).toList()),
            html.nextPageLink(EntityType.OPTION.url(option.id().value()) + "&history=", history)));
  }

  static Html stock(LocalizedHtml html, StockLevel level) {
    return html.definitionList(
        Message.ON_HAND,
        new StockFigure(level.onHand()),
        Message.INCOMING,
        level.incoming() == 0 ? null : level.incoming(),
        Message.RESERVED,
        level.reserved(),
        Message.AVAILABLE,
        new StockFigure(level.available()),
        Message.UNITS_MISSING,
        level.shortage() == 0 ? null : level.shortage());
  }

  private static List<@Nullable Object> row(StockEntry entry) {
    return Arrays.asList(
        entry.createdAt(),
        new StockFigure(entry.units()),
        entry.orderId() == null ? entry.reason() : Links.to(EntityType.ORDER, entry.orderId()));
  }

  private List<@Nullable Object> row(ProductOption option) {
    return Arrays.asList(
        option.value(),
        Links.to(EntityType.OPTION, option.id().value()),
        option.externalId(),
        option.price(),
        new StockFigure(option.stock()),
        limit(option),
        option.forSale(),
        changes(option));
  }

  /** Renders links to an option's actions and to its orders. */
  private Html changes(ProductOption option) {
    Map<String, Object> id = Map.of("id", option.id());
    Map<String, Object> sale = Map.of("id", option.id(), "on", !option.forSale());
    return tag(
        "span",
        Map.of("class", "links"),
        html.actionLink(
            option.forSale() ? "sale" : "on-sale",
            option.forSale() ? Message.TAKE_OFF_SALE : Message.PUT_ON_SALE,
            sale),
        html.actionLink("price", Message.CHANGE_PRICE, id),
        html.actionLink("stock", Message.CHANGE_STOCK, id),
        html.actionLink("option-external-id", Message.CHANGE_SKU, id),
        html.link("orders?option=" + option.id(), Message.ORDERS));
  }

  private @Nullable Object limit(ProductOption option) {
    Long limit = option.perCustomer();
    ProductOptionId other = option.sharedLimitId();
    return limit == null || other == null
        ? limit
        : html.context().translate(Message.SHARED_LIMIT, limit, other);
  }
}
