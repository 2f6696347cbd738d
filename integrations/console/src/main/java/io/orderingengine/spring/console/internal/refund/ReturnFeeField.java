package io.orderingengine.spring.console.internal.refund;

import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Optional;

/** The Refund form's field for the amount that the shop withholds from a row's returned units. */
record ReturnFeeField(OptionUnits units, PageContext context) {
  static boolean appliesTo(OptionUnits units) {
    return units.origin() == ReturnedItem.Origin.FROM_CUSTOMER;
  }

  private String name() {
    return "keep-" + units.first().id();
  }

  Html render() {
    return new LocalizedHtml(context)
        .amount(name(), context.translate(Message.RETURN_FEE_OF, units.name()));
  }

  /** Returns the row's entered units, with their fee. */
  Optional<ReturnedItem> entered() {
    Optional<ReturnedItem> returned = units.entered(context);
    boolean isGiven = appliesTo(units) && !context.parameter(name()).isEmpty();
    Money fee = isGiven ? context.amount(name()) : Money.ZERO;
    if (!fee.isPositive()) {
      return returned;
    }

    if (returned.isEmpty()) {
      throw new InvalidInputException(name(), context.translate(Message.RETURN_FEE_WITHOUT_UNITS));
    }
    return returned.map(item -> item.keep(fee));
  }
}
