package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The amount fields of the Refund form: a price reduction per option, and the fee. */
record RefundAmounts(OrderForm form) {
  private static final String FEE = "fee";
  private static final String REDUCTION = "reduction-";

  /** What is left to refund. The option is null for the fee. */
  record Part(@Nullable ProductOptionId option, Money left) {}

  boolean areOffered() {
    return !offered().isEmpty();
  }

  /** Renders the field of an option, or of the fee. Returns null if it is not among the parts. */
  @Nullable Html input(@Nullable ProductOptionId option, List<Part> parts) {
    return parts.stream()
        .filter(part -> Objects.equals(part.option(), option))
        .findAny()
        .map(this::input)
        .orElse(null);
  }

  /** The fee's button needs console.js, which shows it. */
  private Html input(Part part) {
    PageContext context = form.context();
    Map<String, String> fill =
        Map.of("type", "button", "hidden", "", "data-fee", context.plain(part.left()));
    return tag(
        "div",
        form.html().amount(field(part.option()), label(part.option())),
        tag("small", context.translate(Message.UP_TO, context.format(part.left()))),
        part.option() == null ? tag("button", fill, context.translate(Message.ALL)) : null);
  }

  /** The waive limit cannot count a reduction that comes with units, so any limit forbids it. */
  private boolean areAllowed() {
    ActionRules rules = form.context().rules();
    return !rules.isHidden("refund")
        && !(rules.restrictsWaivers() && OrderStates.wouldWaive(form.order()));
  }

  List<Part> offered() {
    if (!areAllowed() || !form.order().refundableAmount().isPositive()) {
      return List.of();
    }
    return parts(form.engine().orders().details(form.order().id()).orElseThrow());
  }

  private static List<Part> parts(OrderDetails details) {
    Map<ProductOptionId, Money> left = new LinkedHashMap<>();
    details.lines().forEach(line -> left.merge(line.optionId(), line.refundable(), Money::plus));
    Money most = details.order().refundableAmount();
    List<Part> parts = new ArrayList<>();
    left.forEach((option, sum) -> parts.add(new Part(option, Collections.min(List.of(sum, most)))));
    parts.add(new Part(null, details.refundableFee()));
    return parts.stream().filter(part -> part.left().isPositive()).toList();
  }

  /** Returns the entered amounts. A script may name any item of an option. */
  NewRefund entered() {
    NewRefund refund = NewRefund.empty().fee(amount(FEE));
    for (OrderItem item : form.order().items()) {
      refund = refund.addReduction(item.optionId(), amount(REDUCTION + item.id()));
    }
    return refund;
  }

  private Money amount(String field) {
    PageContext context = form.context();
    Money amount = context.parameter(field).isEmpty() ? Money.ZERO : context.amount(field);
    if (amount.isPositive() && !areAllowed()) {
      throw new InvalidInputException(field, context.translate(Message.ONLY_UNITS_ALLOWED));
    }

    return amount;
  }

  /** Translates a rejection into an error at its field. */
  InvalidInputException explain(RefundPartTooLarge part) {
    PageContext context = form.context();
    return new InvalidInputException(
        field(part.optionId()),
        context.translate(
            Message.PART_TOO_LARGE,
            label(part.optionId()),
            context.format(part.refundable()),
            context.format(part.requested())));
  }

  private String field(@Nullable ProductOptionId option) {
    return option == null ? FEE : REDUCTION + units(option).first().id();
  }

  private String label(@Nullable ProductOptionId option) {
    return option == null
        ? form.context().translate(Message.PART_FEE)
        : form.context().translate(Message.PART_REDUCTION, units(option).name());
  }

  private OptionUnits units(ProductOptionId option) {
    return OptionUnits.all(form.order())
        .filter(units -> units.first().optionId().equals(option))
        .findFirst()
        .orElseThrow();
  }
}
