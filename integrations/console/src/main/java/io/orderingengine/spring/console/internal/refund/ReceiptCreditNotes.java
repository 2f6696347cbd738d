package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Renders an order's credit notes. The rows of a note add up to its amount. */
public record ReceiptCreditNotes(OrderForm form) {
  public List<Html> render(List<CreditNote> notes) {
    return IntStream.range(0, notes.size()).mapToObj(i -> note(i + 1, notes.get(i))).toList();
  }

  /**
   * Renders a refund for its review: the lines, which scroll if they are many, the tax and the
   * total.
   *
   * @param note the note that the refund would get, or null if only its total is known
   */
  Html draft(Money total, @Nullable CreditNote note) {
    TaxBreakdown tax = note == null ? null : note.tax();
    Map<String, Object> scrolling =
        Map.of(
            "class",
            "credit-note lines",
            "tabindex",
            0,
            "aria-label",
            translate(Message.REFUND_LINES));
    return tag(
        "div",
        Map.of("class", "draft effect"),
        note == null ? null : tag("ul", scrolling, lines(note)),
        tag(
            "ul",
            Map.of("class", "credit-note"),
            tax == null ? null : row(translate(Message.PART_TAX), tax.tax()),
            row(translate(Message.TOTAL_REFUND), total)));
  }

  private Html note(int number, CreditNote note) {
    List<Object> title =
        List.of(
            translate(Message.CREDIT_NOTE, number),
            tag("small", LocalizedHtml.time(note.createdAt())));
    return tag("ul", Map.of("class", "credit-note"), row(title, note.amount()), lines(note));
  }

  private List<List<@Nullable Html>> lines(CreditNote note) {
    return note.lines().stream().map(line -> rows(note, line)).toList();
  }

  private List<@Nullable Html> rows(CreditNote note, CreditNoteLine line) {
    return Arrays.asList(
        row(label(note, line), line.amount().plus(line.earlierReduction()).plus(line.kept())),
        deduction(Message.PART_EARLIER_REDUCTION, line.earlierReduction()),
        deduction(Message.PART_KEPT, line.kept()));
  }

  private String label(CreditNote note, CreditNoteLine line) {
    String name = Objects.requireNonNullElse(line.name(), translate(Message.ITEM));
    return switch (line.type()) {
      case RETURN ->
          translate(
              note.cancellation() ? Message.PART_CANCELLED : Message.PART_RETURN,
              line.quantity(),
              name);
      case REDUCTION -> translate(Message.PART_REDUCTION, name);
      case FEE -> translate(Message.PART_FEE);
      case ADJUSTMENT -> translate(Message.PART_ADJUSTMENT);
    };
  }

  private @Nullable Html deduction(Message label, Money amount) {
    return amount.isPositive()
        ? row(tag("small", translate(label)), Money.ZERO.minus(amount))
        : null;
  }

  private Html row(Object label, Money amount) {
    return tag(
        "li",
        tag("span", label),
        tag("span", Map.of("class", "number"), form.context().format(amount)));
  }

  private String translate(Message message, Object... values) {
    return form.context().translate(message, values);
  }
}
