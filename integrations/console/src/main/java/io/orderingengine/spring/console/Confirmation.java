package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Refund;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What an action would do to one entity in its current state.
 *
 * @param address the page that shows the result
 * @param name the entity's name
 * @param seen the state that the content shows, such as an order's version. The form is refused
 *     once it differs
 * @param content the entity, the consequences, and the input fields
 * @param isPossible whether the page offers the button
 * @param review the typed values if the content shows consequences of them, otherwise empty. The
 *     operator must have seen those too
 * @param command makes the change, on the condition that the entity is still as seen
 */
record Confirmation(
    String address,
    String name,
    Object seen,
    Html content,
    boolean isPossible,
    String review,
    Supplier<Outcome<Done>> command) {

  /**
   * A change that was made.
   *
   * @param detail the values for the log, such as an amount
   * @param untrackedRefund what the operator must refund through the provider, because the shop
   *     does not track refunds
   * @param alreadyReturned the part of a refund that is not sent, because the customer has it
   */
  record Done(String detail, Money untrackedRefund, Money alreadyReturned) {
    static Done of(String detail) {
      return new Done(detail, Money.ZERO, Money.ZERO);
    }

    static Done of(String detail, Refund refund, OrderingEngine engine) {
      return new Done(detail, RefundTracking.untracked(refund, engine), refund.alreadyReturned());
    }

    /** Returns what the operator must be told besides the success, or an empty string. */
    String notice(PageContext context) {
      List<String> notices = new ArrayList<>();
      if (alreadyReturned.isPositive()) {
        notices.add(context.say(Message.REFUND_NOT_SENT, context.text(alreadyReturned)));
      }
      if (untrackedRefund.isPositive()) {
        notices.add(context.say(Message.REFUND_YOURSELF, context.text(untrackedRefund)));
      }
      return String.join(" ", notices);
    }
  }

  Confirmation withReview(String values) {
    return new Confirmation(address, name, seen, content, isPossible, values, command);
  }

  Html link() {
    return tag("a", Map.of("href", address), name);
  }
}
