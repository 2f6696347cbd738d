package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the tax of an order and of its refunds, per rate. */
record ReceiptTax(OrderForm form, TaxBreakdown tax, List<CreditNote> refunds) {
  private static final List<Message> COLUMNS =
      List.of(Message.TYPE, Message.TAX_RATE, Message.NET, Message.TAX, Message.GROSS);

  /** Returns the tax that was added to the prices and the fee; zero if they include it. */
  Money added() {
    return tax.pricesIncludeTax() ? Money.ZERO : tax.tax();
  }

  Money addedToFee() {
    return tax.pricesIncludeTax() ? Money.ZERO : tax.fee().tax();
  }

  String rateOf(OrderItem item) {
    return describe(tax.lines().get(form.order().items().indexOf(item)));
  }

  /** Returns null if the order has no fee. */
  @Nullable String rateOfFee() {
    return tax.fee().gross().isPositive() ? describe(tax.fee()) : null;
  }

  private String describe(TaxedAmount amount) {
    Message text = tax.pricesIncludeTax() ? Message.TAX_INCLUDED : Message.TAX_ADDED;
    return form.context()
        .translate(text, MoneyFormat.percent(amount.percent(), form.context().language()));
  }

  Html table() {
    List<List<Object>> rows = new ArrayList<>(rows(Message.ORDER, tax, 1));
    for (CreditNote refund : refunds) {
      Html time = tag("small", LocalizedHtml.time(refund.createdAt()));
      rows.addAll(
          rows(
              List.of(form.context().label(title(refund)), " ", time),
              Objects.requireNonNull(refund.tax()),
              -1));
    }
    return tag(
        "div",
        Map.of("class", "tax"),
        tag("h3", form.context().translate(Message.TAX_BY_RATE)),
        Html.wide(form.html().table(COLUMNS, rows)),
        form.html().hint(Message.RECEIPT_TAX_HINT));
  }

  private static Enum<?> title(CreditNote refund) {
    if (refund.cancellation()) {
      return OrderState.CANCELLED;
    } else if (!refund.deducted().equals(refund.amount())) {
      return Message.REFUND;
    }
    boolean hasUnits = refund.lines().stream().anyMatch(line -> line.quantity() > 0);
    return hasUnits ? Message.DUE_REDUCED : Message.WAIVED;
  }

  /** Returns a row per rate, and their sum if there are several. Only the first has the title. */
  private List<List<Object>> rows(Object title, TaxBreakdown all, int sign) {
    List<List<Object>> rows = new ArrayList<>();
    for (TaxedAmount rate : all.rates()) {
      String percent = MoneyFormat.percent(rate.percent(), form.context().language());
      rows.add(
          row(rows.isEmpty() ? title : "", percent, sign, rate.net(), rate.tax(), rate.gross()));
    }
    if (rows.size() > 1) {
      Html sum = tag("b", form.context().translate(Message.ALL));
      rows.add(row("", sum, sign, all.net(), all.tax(), all.gross()));
    }
    return rows;
  }

  private static List<Object> row(Object title, Object rate, int sign, Money... amounts) {
    Stream<Money> signed = Stream.of(amounts).map(amount -> Money.of(sign * amount.amount()));
    return Stream.<Object>concat(Stream.of(title, rate), signed).toList();
  }
}
