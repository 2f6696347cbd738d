package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.Html.tag;

import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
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
   */
  record Done(String detail, Money untrackedRefund) {
    static Done of(String detail) {
      return new Done(detail, Money.ZERO);
    }
  }

  Confirmation withReview(String values) {
    return new Confirmation(address, name, seen, content, isPossible, values, command);
  }

  Html link() {
    return tag("a", Map.of("href", address), name);
  }
}
