package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NotExchangeable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.action.ActionResultType;
import io.orderingengine.spring.console.internal.action.PreparedAction;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.action.Review;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Prepares the action that replaces units with an option of the same product.
 *
 * @param products the product of each of the order's options
 */
public record ExchangeAction(OrderForm form, Map<ProductOptionId, Product> products) {
  private static final String REPLACEMENT = "replacement-";

  /** Limits the dry runs of one page. */
  private static final int MAX_PREVIEWS = 20;

  public ExchangeAction(OrderForm form) {
    this(
        form,
        new BatchReads(form.engine())
            .productsOf(
                form.order().items().stream().map(OrderItem::optionId).distinct().toList()));
  }

  /** Previews an exchange of one unit. The result is empty if no replacement is in stock. */
  public Optional<Preview<Order>> preview() {
    Iterator<Supplier<Preview<Order>>> candidates =
        OptionUnits.remaining(form.order())
            .flatMap(this::candidates)
            .limit(MAX_PREVIEWS)
            .iterator();
    Preview<Order> preview = null;
    while (candidates.hasNext()) {
      preview = candidates.next().get();
      if (preview.outcome().fold(order -> true, NotExchangeable.class::isInstance)) {
        break;
      }
    }
    return Optional.ofNullable(preview);
  }

  private Stream<Supplier<Preview<Order>>> candidates(OptionUnits units) {
    return offered(units)
        .filter(option -> option.stock() > 0)
        .map(option -> () -> form.preview().exchange(units.returned(1, true), option.id()));
  }

  /** Offers the units' own option only after shipment, and then even if it is off sale. */
  private Stream<ProductOption> offered(OptionUnits units) {
    return options(units)
        .filter(
            option ->
                isOwn(option, units)
                    ? units.origin() == ReturnedItem.Origin.FROM_CUSTOMER
                    : option.forSale());
  }

  private static boolean isOwn(ProductOption option, OptionUnits units) {
    return option.id().equals(units.first().optionId());
  }

  private Stream<ProductOption> options(OptionUnits units) {
    return Stream.ofNullable(products.get(units.first().optionId()))
        .flatMap(product -> product.options().stream());
  }

  public PreparedAction prepare() {
    LocalizedHtml html = form.html();
    Html inputs =
        tag(
            "div",
            html.table(
                List.of(
                    Message.ITEM,
                    Message.QUANTITY,
                    Message.UNITS_TO_EXCHANGE,
                    Message.EXCHANGE_FOR),
                OptionUnits.remaining(form.order()).flatMap(units -> row(units).stream()).toList()),
            html.hint(Message.EXCHANGE_HINT),
            RestockField.dropDown(html, Message.OLD_UNITS),
            html.note());
    var action =
        new PreparedAction(form.target(), inputs, this::exchange)
            .withReview(review())
            .withEngineReplay();
    return preview()
        .map(preview -> action.offeredIf(preview, form.context()))
        .orElseGet(() -> action.refused(form.context().translate(Message.NO_REPLACEMENT)));
  }

  /**
   * Units that are replaced by their own option are usually broken, so restocking needs a review.
   */
  private Review review() {
    PageContext context = form.context();
    boolean isOwn =
        OptionUnits.all(form.order())
            .anyMatch(
                units ->
                    context.number(REPLACEMENT + units.field())
                        == units.first().optionId().value());
    return isOwn && !context.parameter(RestockField.FIELD).equals("false")
        ? Review.required(context.translate(Message.RESTOCKS_SAME_OPTION))
        : Review.NONE;
  }

  private String label(ProductOption option, OptionUnits units) {
    PageContext context = form.context();
    String name = isOwn(option, units) ? context.translate(Message.SAME_OPTION) : option.value();
    String price = context.format(option.price());
    return NewProductOption.isUnlimited(option.stock())
        ? context.translate(Message.OPTION_WITH_UNLIMITED_STOCK, name, price)
        : context.translate(Message.OPTION_WITH_STOCK, name, option.stock(), price);
  }

  private Optional<List<Object>> row(OptionUnits units) {
    PageContext context = form.context();
    Map<String, String> options = new LinkedHashMap<>(Map.of("", "–"));
    offered(units).forEach(option -> options.put("" + option.id(), label(option, units)));
    String field = REPLACEMENT + units.field();
    Html select =
        form.html()
            .select(
                Map.of("name", field, "aria-label", context.translate(Message.EXCHANGE_FOR)),
                options,
                context.parameter(field));
    return options.size() == 1
        ? Optional.empty()
        : Optional.of(
            List.of(units.label(context), units.count(), units.input(form.html()), select));
  }

  private Outcome<ActionResult> exchange() {
    PageContext context = form.context();
    List<OptionUnits> rows =
        OptionUnits.all(form.order()).filter(units -> units.entered(context).isPresent()).toList();
    if (rows.size() != 1) {
      throw incomplete();
    }
    OptionUnits units = rows.get(0);
    ReturnedItem returned = units.entered(context).orElseThrow();
    ProductOption replacement =
        options(units)
            .filter(option -> option.id().value() == context.number(REPLACEMENT + units.field()))
            .findAny()
            .orElseThrow(this::incomplete);
    return ActionResult.from(
        form.keyedOrders()
            .exchange(form.order().id(), returned, replacement.id(), context.keyOrNew()),
        order ->
            ActionResult.of(ActionResultType.EXCHANGED, returned.quantity())
                .withDetail(units.name() + " → " + replacement.value()));
  }

  private InvalidInputException incomplete() {
    return new InvalidInputException(form.context().translate(Message.EXCHANGE_ONE_ROW));
  }
}
