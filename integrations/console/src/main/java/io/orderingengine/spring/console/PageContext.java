package io.orderingengine.spring.console;

import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a page's content depends on.
 *
 * @param token the hidden field with the host application's CSRF token, for forms
 * @param money formats and parses amounts
 * @param operator the user's name, or null if the user may only view
 */
record PageContext(
    Locale language,
    Map<String, String> parameters,
    Html token,
    MoneyFormat money,
    @Nullable String operator) {
  boolean mayAct() {
    return operator != null;
  }

  String text(Money amount) {
    return money.text(amount, language);
  }

  /** Returns a parameter, which is empty if it is not given. */
  String parameter(String name) {
    return parameters.getOrDefault(name, "").strip();
  }

  /** Returns a parameter as a number, or 0 if it is missing or not a number. */
  long number(String name) {
    try {
      return Long.parseLong(parameter(name));
    } catch (NumberFormatException text) {
      return 0;
    }
  }

  String say(Message words, Object... values) {
    return words.in(language, values);
  }

  /** Returns a length of time, such as "40 s", "90 min" or "3 h". */
  String say(Duration time) {
    if (time.toMinutes() == 0) {
      return say(Message.SECONDS, time.toSeconds());
    }
    return time.toHours() < 2
        ? say(Message.MINUTES, time.toMinutes())
        : say(Message.HOURS, time.toHours());
  }
}
