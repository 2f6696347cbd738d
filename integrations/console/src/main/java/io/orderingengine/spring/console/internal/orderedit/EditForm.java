package io.orderingengine.spring.console.internal.orderedit;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.BatchReads;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The fields of the Edit order form, and the edit for their values. The fields are differences, so
 * that a repeated form names the same edit.
 *
 * @param products the product of each of the order's options
 */
record EditForm(OrderForm form, EditRates rates, Map<ProductOptionId, Product> products) {
  static final String FEE = "fee";
  private static final String MORE = "more-";
  private static final String OPTION = "option-";
  private static final String SKU = "sku-";
  private static final String UNITS = "units-";
  private static final String RATE = "rate-";
  private static final String FEE_RATE = "feeRate";
  private static final String PAYMENT = "payment";
  private static final String BALANCE = "balance";
  private static final int MAX_NEW_ROWS = 20;
  private static final long MAX_UNITS = 1_000_000;

  /** The times to pay, in hours. The first is the default. */
  private static final List<Long> HOURS = List.of(24L, 1L, 168L);

  static EditForm read(OrderForm form) {
    List<ProductOptionId> options =
        form.order().items().stream().map(OrderItem::optionId).distinct().toList();
    Map<ProductOptionId, Product> products = new BatchReads(form.engine()).productsOf(options);
    return new EditForm(form, EditRates.read(form, products), products);
  }

  Html render() {
    LocalizedHtml html = form.html();
    List<Message> columns =
        List.of(Message.EDIT_OTHER_OPTION, Message.EDIT_SKU, Message.QUANTITY, Message.EDIT_RATE);
    return tag(
        "div",
        Map.of("class", "edit"),
        html.table(
            List.of(Message.ITEM, Message.QUANTITY, Message.EDIT_REMOVE, Message.EDIT_ADD),
            OptionUnits.toShip(form.order()).map(this::orderedRow).toList()),
        tag("h3", form.context().translate(Message.EDIT_NEW_ITEMS)),
        html.table(
            columns.subList(0, rates.areNeeded() ? 4 : 3),
            IntStream.range(0, Math.min(MAX_NEW_ROWS, lastFilledRow() + 2))
                .mapToObj(this::newRow)
                .toList()),
        html.hint(Message.EDIT_HINT),
        html.field(FEE, Message.EDIT_FEE, ""),
        rates.needsFeeRate() ? html.field(FEE_RATE, Message.EDIT_FEE_RATE, "") : null,
        form.order().status() == OrderStatus.PAID ? payment() : null,
        html.note());
  }

  private List<Object> orderedRow(OptionUnits units) {
    PageContext context = form.context();
    return List.of(
        tag("b", units.name()),
        units.count(),
        form.html()
            .units(
                units.field(),
                context.translate(Message.EDIT_REMOVE) + ": " + units.name(),
                0,
                units.count()),
        form.html()
            .units(
                MORE + units.first().id(),
                context.translate(Message.EDIT_ADD) + ": " + units.name(),
                0,
                MAX_UNITS));
  }

  private List<Object> newRow(int row) {
    PageContext context = form.context();
    LocalizedHtml html = form.html();
    Map<String, String> options = new LinkedHashMap<>(Map.of("", "–"));
    form.order().items().stream()
        .flatMap(item -> Stream.ofNullable(products.get(item.optionId())))
        .distinct()
        .forEach(
            product ->
                product.options().stream()
                    .filter(ProductOption::forSale)
                    .forEach(
                        option ->
                            options.put(
                                "" + option.id(),
                                Names.of(product, option)
                                    + " · "
                                    + context.format(option.price()))));
    List<Object> cells =
        List.of(
            html.select(
                Map.of(
                    "name",
                    OPTION + row,
                    "aria-label",
                    context.translate(Message.EDIT_OTHER_OPTION)),
                options,
                context.parameter(OPTION + row)),
            html.cell(SKU + row, context.translate(Message.EDIT_SKU), Map.of("size", 10)),
            html.cell(
                UNITS + row,
                context.translate(Message.QUANTITY),
                Map.of("type", "number", "min", 1, "max", MAX_UNITS, "placeholder", 1)),
            html.amount(RATE + row, context.translate(Message.EDIT_RATE)));
    return cells.subList(0, rates.areNeeded() ? 4 : 3);
  }

  private Html payment() {
    PageContext context = form.context();
    Map<String, String> choices = new LinkedHashMap<>();
    HOURS.forEach(
        hours ->
            choices.put(
                "" + hours,
                context.translate(
                    Message.EDIT_PAY_WITHIN,
                    hours < 24
                        ? context.translate(Message.HOURS, hours)
                        : context.days(hours / 24))));
    if (context.mayTake("collect")) {
      choices.put(BALANCE, context.translate(Message.EDIT_PAY_FROM_BALANCE));
    }
    return form.html().dropDown(PAYMENT, Message.EDIT_PAYMENT, choices, context.parameter(PAYMENT));
  }

  private int lastFilledRow() {
    return filledRows().max().orElse(-1);
  }

  private IntStream filledRows() {
    return IntStream.range(0, MAX_NEW_ROWS)
        .filter(row -> !form.context().parameters(OPTION + row, SKU + row, UNITS + row).isEmpty());
  }

  NewEdit entered() {
    PageContext context = form.context();
    Map<ProductOptionId, Long> changes = new LinkedHashMap<>();
    for (OrderItem item : form.order().items()) {
      long more = context.quantityOrZero(MORE + item.id());
      changes.merge(item.optionId(), more, Long::sum);
    }
    OptionUnits.all(form.order())
        .flatMap(units -> units.entered(context).stream())
        .forEach(units -> changes.merge(units.optionId(), -units.quantity(), Long::sum));
    Map<ProductOptionId, BigDecimal> percents = new HashMap<>();
    for (int row : filledRows().toArray()) {
      ProductOption option = option(row);
      changes.merge(
          option.id(),
          context.parameter(UNITS + row).isEmpty() ? 1 : context.quantity(UNITS + row),
          Long::sum);
      if (rates.areNeeded()) {
        percents.put(option.id(), rates.of(option, RATE + row));
      }
    }
    NewEdit edit =
        NewEdit.empty().addFee(context.parameter(FEE).isEmpty() ? Money.ZERO : context.amount(FEE));
    for (Map.Entry<ProductOptionId, Long> change : changes.entrySet()) {
      if (change.getValue() > 0) {
        edit = edit.add(change.getKey(), change.getValue());
      } else if (change.getValue() < 0) {
        context.requireNotHidden("refund-items");
        edit = edit.remove(change.getKey(), -change.getValue());
      }
    }
    if (edit.added().isEmpty() && edit.removed().isEmpty() && !edit.fee().isPositive()) {
      throw new InvalidInputException(context.translate(Message.EDIT_NOTHING_ENTERED));
    }
    return withPayment(rates.applyTo(edit, percents, FEE_RATE));
  }

  private NewEdit withPayment(NewEdit edit) {
    PageContext context = form.context();
    if (context.parameter(PAYMENT).equals(BALANCE)) {
      context.requireNotHidden("collect");
      return edit.fromBalance();
    }
    long hours = context.parameter(PAYMENT).isEmpty() ? HOURS.get(0) : context.number(PAYMENT);
    if (!HOURS.contains(hours)) {
      throw new InvalidInputException(context.translate(Message.DAMAGED_FORM));
    }
    return edit.payWithin(Duration.ofHours(hours));
  }

  /** Finds a row's option. A SKU comes first, and an id serves options without one. */
  private ProductOption option(int row) {
    PageContext context = form.context();
    Catalog catalog = form.engine().catalog();
    String sku = context.parameter(SKU + row);
    if (sku.isEmpty() == context.parameter(OPTION + row).isEmpty()) {
      throw new InvalidInputException(SKU + row, context.translate(Message.EDIT_ONE_OPTION));
    }
    long id = context.number((sku.isEmpty() ? OPTION : SKU) + row);
    return Optional.of(sku)
        .filter(text -> !text.isEmpty())
        .flatMap(catalog::findOptionByExternalId)
        .or(() -> id > 0 ? catalog.findOption(ProductOptionId.of(id)) : Optional.empty())
        .orElseThrow(
            () ->
                new InvalidInputException(
                    SKU + row, context.translate(Message.EDIT_UNKNOWN_SKU, sku)));
  }
}
