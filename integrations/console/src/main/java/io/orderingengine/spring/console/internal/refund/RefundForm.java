package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderChanged;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.RefundPartTooLarge;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.internal.action.Preview;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OptionUnits;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.order.RestockField;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.UUID;

/** The fields of the Refund form, and the command for their values. */
public record RefundForm(OrderForm form, RefundAmounts amounts) {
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
    return tag(
        "div",
        units(),
        amounts.render(),
        form.order().status() == OrderStatus.PLACED
            ? form.html().hint(Message.REFUND_MAY_CANCEL)
            : null);
  }

  private List<Html> units() {
    LocalizedHtml html = form.html();
    PageContext context = form.context();
    var items = DisplayedItems.of(form.engine(), form.order());
    List<List<Object>> rows =
        OptionUnits.remaining(form.order())
            .map(
                units ->
                    List.of(
                        units.label(context),
                        items.prices(units, context),
                        units.count(),
                        units.input(html)))
            .toList();
    List<Message> columns =
        List.of(Message.ITEM, Message.PRICE, Message.REFUNDABLE_UNITS, Message.UNITS_TO_REFUND);
    return rows.isEmpty()
        ? List.of()
        : List.of(
            html.table(columns, rows),
            html.hint(Message.REFUND_ITEMS_HINT),
            RestockField.render(html));
  }

  private NewRefund entered() {
    List<ReturnedItem> items =
        OptionUnits.all(form.order())
            .flatMap(units -> units.entered(form.context()).stream())
            .toList();
    NewRefund refund = amounts.entered().items(items);
    if (refund.equals(NewRefund.empty())) {
      throw new InvalidInputException(form.context().translate(Message.NOTHING_ENTERED));
    }
    return refund;
  }

  /** Units alone go through {@code refundItems}, so that an application's decorator sees them. */
  Outcome<Refund> run(Orders orders) {
    NewRefund refund = entered();
    String key = form.context().keyOrNew();
    Outcome<Refund> outcome =
        amounts.entered().equals(NewRefund.empty())
            ? orders.refundItems(form.order().id(), refund.items(), key)
            : orders.grantRefund(form.order().id(), refund, key);
    if (outcome.rejection().orElse(null) instanceof RefundPartTooLarge part) {
      throw amounts.explain(part);
    }
    return outcome;
  }

  /**
   * Runs the command unless the application refuses its parts. A proxy that guards {@code refund}
   * or {@code refundItems} forwards {@code grantRefund} unchecked, and sees no preview. So it first
   * gets those calls for a version that no order has, which the engine rejects.
   */
  Outcome<Refund> runIfPermitted(Orders orders) {
    Orders own = form.engine().orders();

    boolean isReplay = form.version() < form.order().version();
    if (!form.reads().isDecorated() || isReplay || !amounts.total().isPositive()) {
      return run(orders);
    }
    Orders probe = form.refundingAsChosen(own.withReason(form.reason())).ifVersion(Long.MAX_VALUE);
    String key = UUID.randomUUID().toString();
    List<ReturnedItem> units = entered().items();
    Outcome<Refund> check = probe.refund(form.order().id(), amounts.total(), key);
    if (isPermitted(check) && !units.isEmpty()) {
      check = probe.refundItems(form.order().id(), units, key);
    }
    return isPermitted(check) ? run(orders) : check;
  }

  private static boolean isPermitted(Outcome<Refund> check) {
    return check.rejection().orElse(null) instanceof OrderChanged;
  }

  /** Describes the total of a previewed refund, with its tax if that is known. */
  String describe(Refund refund) {
    PageContext context = form.context();
    String total = context.format(refund.amount());
    return Preview.of(
            form.engine().orders(), orders -> orders.quoteRefund(form.order().id(), entered()))
        .result()
        .map(CreditNote::tax)
        .map(tax -> context.translate(Message.REFUND_WITH_TAX, total, context.format(tax.tax())))
        .orElseGet(() -> context.translate(Message.REFUND_SUM, total));
  }
}
