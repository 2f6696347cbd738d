package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.page.Links;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.StockFigure;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders a product with its options, and an option with its stock. */
public record ProductView(OrderingEngine engine, LocalizedHtml html) {
  public Html of(Product product) {
    return html.section(
        Message.PRODUCT,
        html.definitionList(
            Message.ID, "" + product.id(),
            Message.NAME, Names.of(product),
            Message.EXTERNAL_ID, product.externalId(),
            Message.CREATED, product.createdAt()),
        options(product.options()),
        tag(
            "p",
            Map.of("class", "links"),
            html.actionLink(
                "product-external-id", Message.CHANGE_EXTERNAL_ID, Map.of("id", product.id())),
            html.link("orders?product=" + product.id(), Message.ALL_ORDERS)));
  }

  /** Shows an option with its stock history, and no other option that a button could change. */
  public Html of(ProductOption option) {
    return tag(
        "div",
        html.section(
            Message.OPTION,
            html.definitionList(
                Message.PRODUCT,
                engine.catalog().find(option.productId()).map(Links::to).orElse(null)),
            options(List.of(option))),
        html.section(
            Message.STOCK,
            tag("p", option.value()),
            engine.catalog().stockLevel(option.id()).map(level -> stock(html, level)).orElse(null),
            new StockHistory(engine.catalog(), html).of(option.id())));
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

  /** Has a column of incoming units only if an option has any. */
  private Html options(List<ProductOption> options) {
    Map<ProductOptionId, Long> incoming =
        new BatchReads(engine).incoming(options.stream().map(ProductOption::id).toList());

    List<Message> columns =
        new ArrayList<>(
            List.of(
                Message.OPTION,
                Message.ID,
                Message.SKU_LABEL,
                Message.PRICE,
                Message.AVAILABLE,
                Message.PER_CUSTOMER,
                Message.FOR_SALE,
                Message.CHANGE));
    int position = columns.indexOf(Message.AVAILABLE) + 1;
    List<List<@Nullable Object>> rows = options.stream().map(this::row).toList();
    if (!incoming.isEmpty()) {
      columns.add(position, Message.INCOMING);
      for (int i = 0; i < rows.size(); i++) {
        rows.get(i).add(position, incoming.get(options.get(i).id()));
      }
    }
    return html.table(columns, rows);
  }

  private List<@Nullable Object> row(ProductOption option) {
    return new ArrayList<>(
        Arrays.asList(
            option.value(),
            Links.to(EntityType.OPTION, option.id().value()),
            option.externalId(),
            option.price(),
            new StockFigure(option.stock()),
            limit(option),
            option.forSale(),
            changes(option)));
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
        html.actionLink(IncomingAction.CODE, Message.CHANGE_INCOMING, id),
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
