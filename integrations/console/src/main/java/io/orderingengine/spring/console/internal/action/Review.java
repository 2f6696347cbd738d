package io.orderingengine.spring.console.internal.action;

import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.InvalidInputException;
import org.jspecify.annotations.Nullable;

/**
 * The effect of the values that an operator has entered. Once a form has shown a review, it runs
 * only with the same values.
 *
 * @param text describes the effect; empty if there is nothing to show
 * @param isRequired whether the operator must see the text before the command runs
 * @param problem why the values have no effect to show, or null
 * @param receipt shows the effect in place of the text, or null
 */
public record Review(
    String text,
    boolean isRequired,
    @Nullable InvalidInputException problem,
    @Nullable Html receipt) {
  public static final Review NONE = optional("");

  /** The values need no review, even if the form has shown one for earlier values. */
  public static final Review NO_OBJECTION = new Review("", false, null, Html.NOTHING);

  public static Review required(String text) {
    return new Review(text, !text.isEmpty(), null, null);
  }

  public static Review optional(String text) {
    return new Review(text, false, null, null);
  }

  public static Review failed(InvalidInputException problem) {
    return new Review("", false, problem, null);
  }

  @Nullable Html render() {
    return text.isEmpty() || receipt != null ? receipt : Html.note("review effect", text);
  }
}
