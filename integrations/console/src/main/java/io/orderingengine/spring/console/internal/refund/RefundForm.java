package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The fields of the Refund form, and the command for their values. */
public record RefundForm(OrderForm form, RefundAmounts amounts) {
  private static final List<Message> COLUMNS =
      List.of(
          Message.ITEM,
          Message.UNITS_TO_REFUND,
          Message.RETURN_FEE_COLUMN,
          Message.REDUCTION_COLUMN);

  public RefundForm(OrderForm form) {
    this(form, new RefundAmounts(form));
  }

  /** The fee can still be refunded after the last unit. */
  public boolean isOffered() {
    return form.preview().refundAnItem().map(Preview::isOffered).orElseGet(amounts::areOffered);
  }

  String refusal() {
    return form.preview()
        .refundAnItem()
        .map(preview -> preview.refusal(form.context()))
        .orElseGet(() -> form.context().translate(Message.NO_UNITS_LEFT));
  }

  Html render() {
    LocalizedHtml html = form.html();
    Map<ProductOptionId, List<OptionUnits>> options =
        OptionUnits.remaining(form.order())
            .collect(
                Collectors.groupingBy(
                    units -> units.first().optionId(), LinkedHashMap::new, Collectors.toList()));
    List<RefundAmounts.Part> parts = amounts.offered();
    var items = DisplayedItems.of(form.engine(), form.order());
    List<List<@Nullable Object>> rows = new ArrayList<>();
    options.forEach((option, units) -> rows.add(row(units, items, amounts.input(option, parts))));
    Html fee = amounts.input(null, parts);
    if (fee != null) {
      rows.add(
          Arrays.asList(tag("b", form.context().translate(Message.PART_FEE)), null, null, fee));
    }
    List<Integer> shown =
        IntStream.range(0, COLUMNS.size())
            .filter(column -> column < 2 || rows.stream().anyMatch(row -> row.get(column) != null))
            .boxed()
            .toList();
    return tag(
        "div",
        removesLastUnit() ? cancelInstead() : null,
        html.table(
            shown.stream().map(COLUMNS::get).toList(),
            rows.stream().map(row -> shown.stream().map(row::get).toList()).toList()),
        options.isEmpty() ? null : html.hint(Message.REFUND_ITEMS_HINT),
        shown.contains(COLUMNS.indexOf(Message.RETURN_FEE_COLUMN))
            ? html.hint(Message.RETURN_FEE_HINT)
            : null,
        parts.isEmpty() ? null : html.hint(Message.REFUND_AMOUNTS_HINT),
        options.isEmpty() ? null : RestockField.render(html),
        form.order().status() == OrderStatus.PLACED
            ? form.html().hint(Message.REFUND_MAY_CANCEL)
            : null);
  }

  private boolean removesLastUnit() {
    Order order = form.order();
    return OrderStates.canCancel(order)
        && OrderStates.hasUnitsToShip(order)
        && OptionUnits.toShip(order)
            .allMatch(units -> form.context().number(units.field()) >= units.count());
  }

  private Html cancelInstead() {
    return Html.note(
        "review",
        Arrays.asList(
            form.context().translate(Message.CANCEL_INSTEAD),
            " ",
            form.html().actionLink("cancel", Message.CANCEL_ORDER, form.order(), Map.of())));
  }

  /** Returns an option's row. It has two fields for units if only some of them have shipped. */
  private List<@Nullable Object> row(
      List<OptionUnits> units, DisplayedItems items, @Nullable Html reduction) {
    OptionUnits first = units.get(0);
    return Arrays.asList(
        tag(
            "div",
            tag("b", first.name()),
            items.prices(first.items(), form.context()).stream()
                .map(price -> tag("small", price))
                .toList()),
        tag("div", units.stream().map(this::input).toList()),
        units.stream()
            .filter(ReturnFeeField::appliesTo)
            .map(shipped -> tag("div", new ReturnFeeField(shipped, form.context()).render()))
            .findAny()
            .orElse(null),
        reduction);
  }

  private Html input(OptionUnits units) {
    Message limit =
        units.origin() == ReturnedItem.Origin.FROM_CUSTOMER
            ? Message.OF_SHIPPED
            : Message.OF_UNSHIPPED;
    return tag(
        "div",
        units.input(form.html()),
        tag("small", form.context().translate(limit, units.count())));
  }

  private NewRefund entered() {
    List<ReturnedItem> items =
        OptionUnits.all(form.order())
            .flatMap(units -> new ReturnFeeField(units, form.context()).entered().stream())
            .toList();
    NewRefund refund = amounts.entered().items(items);
    if (refund.equals(NewRefund.empty())) {
      throw new InvalidInputException(form.context().translate(Message.NOTHING_ENTERED));
    }
    return refund;
  }

  Outcome<Refund> run(Orders orders) {
    Outcome<Refund> outcome =
        orders.grantRefund(form.order().id(), entered(), form.context().keyOrNew());
    if (outcome.rejection().orElse(null) instanceof RefundPartTooLarge part) {
      throw amounts.explain(part);
    }
    return outcome;
  }

  /** Returns the credit note that the entered refund would get, unless the engine rejects it. */
  Optional<CreditNote> quote() {
    return Preview.of(form.engine().orders().quoteRefund(form.order().id(), entered())).result();
  }
}
