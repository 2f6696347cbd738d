package io.orderingengine.spring.console.internal.orderedit;

import static io.orderingengine.spring.console.internal.text.Html.tag;

import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.Edit;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spring.console.internal.order.OrderForm;
import io.orderingengine.spring.console.internal.page.LocalizedHtml;
import io.orderingengine.spring.console.internal.page.Names;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.StatusBadge;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes what one edit adds and removes. */
public record EditLines(OrderForm form, Edit edit) {
  /** Lists the order's edits below its items, or returns null if it has none. */
  public static @Nullable Html section(OrderForm form, List<Edit> edits) {
    return edits.isEmpty()
        ? null
        : tag(
            "div",
            Map.of("class", "edits"),
            tag("h3", form.context().translate(Message.EDITS)),
            edits.stream().map(edit -> new EditLines(form, edit).entry()).toList());
  }

  /** Says what the customer must pay for a pending edit, and until when. */
  public static List<Html> notice(OrderForm form, List<Edit> edits) {
    PageContext context = form.context();
    return edits.stream()
        .filter(edit -> edit.state() == Edit.State.PENDING)
        .map(edit -> new EditLines(form, edit))
        .map(
            lines ->
                Html.note(
                    "review",
                    List.of(
                        lines.text() + ". ",
                        context.translate(
                            Message.EDIT_TO_PAY, context.format(form.order().toPay())),
                        lines.deadline(Objects.requireNonNull(form.order().expiresAt())))))
        .toList();
  }

  private Html entry() {
    String state = Message.label("Edit", edit.state().name(), form.context().language());
    StatusBadge color =
        switch (edit.state()) {
          case PENDING -> StatusBadge.NOTICE;
          case APPLIED -> StatusBadge.GOOD;
          case DROPPED -> StatusBadge.CLOSED;
        };
    return tag(
        "div",
        tag("p", color.of(state), " ", tag("small", LocalizedHtml.time(edit.createdAt()))),
        render());
  }

  List<Object> deadline(Instant time) {
    PageContext context = form.context();
    return List.of(
        " ",
        context.translate(Message.EDIT_DEADLINE),
        " ",
        LocalizedHtml.time(time),
        ". ",
        context.translate(Message.EDIT_IF_UNPAID));
  }

  String text() {
    return lines().stream().map(Map.Entry::getKey).collect(Collectors.joining("; "));
  }

  Html render() {
    Map.Entry<String, Money> sum =
        Map.entry(form.context().translate(Message.EDIT_DIFFERENCE), edit.difference());
    return tag(
        "ul",
        Map.of("class", "edit-lines"),
        Stream.concat(lines().stream(), Stream.of(sum))
            .map(
                line ->
                    tag(
                        "li",
                        tag("span", line.getKey()),
                        tag("span", form.context().format(line.getValue()))))
            .toList());
  }

  /** Returns the lines with their amounts, which include tax. */
  private List<Map.Entry<String, Money>> lines() {
    PageContext context = form.context();
    List<Map.Entry<String, Money>> lines = new ArrayList<>();
    for (OrderItem item : edit.added()) {
      Money amount = item.unitPrice().times(item.quantity()).plus(item.charge());
      lines.add(
          Map.entry(
              context.translate(Message.EDIT_ADDS, item.quantity() + " × " + Names.of(item)),
              amount));
    }
    if (!edit.removed().isEmpty()) {
      String units = edit.removed().stream().map(this::describe).collect(Collectors.joining(", "));
      lines.add(
          Map.entry(
              context.translate(Message.EDIT_REMOVES, units),
              Money.ZERO.minus(edit.removedAmount())));
    }
    if (edit.fee().isPositive()) {
      lines.add(Map.entry(context.translate(Message.EDIT_FEE), edit.fee()));
    }
    return lines;
  }

  private String describe(CheckoutItem units) {
    return form.order().items().stream()
        .filter(item -> item.optionId().equals(units.optionId()))
        .map(item -> units.quantity() + " × " + Names.of(item))
        .findFirst()
        .orElseThrow();
  }
}
