package io.orderingengine.spring.console;

import org.jspecify.annotations.Nullable;

/**
 * The effect of the values that an operator has entered. Once a form has shown a review, it runs
 * only with the same values.
 *
 * @param text describes the effect; empty if there is nothing to show
 * @param isRequired whether the operator must see the text before the command runs
 * @param problem why the values have no effect to show, or null
 */
record Review(String text, boolean isRequired, @Nullable InvalidInputException problem) {
  static final Review NONE = optional("");

  static Review required(String text) {
    return new Review(text, !text.isEmpty(), null);
  }

  static Review optional(String text) {
    return new Review(text, false, null);
  }

  static Review failed(InvalidInputException problem) {
    return new Review("", false, problem);
  }

  @Nullable Html render() {
    return text.isEmpty() ? null : Html.note("review effect", text);
  }
}
