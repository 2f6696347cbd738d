package io.orderingengine.examples.demos;

import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** The options of a demo, given as system properties such as {@code -Dshoppers=500}. */
record DemoOptions(Properties properties) {
  @Nullable String text(String name) {
    return properties.getProperty(name);
  }

  /**
   * Returns an integer option between 1 and {@code limit}, or the default if the option is not set.
   */
  int number(String name, int limit, int byDefault) {
    String text = properties.getProperty(name, String.valueOf(byDefault));
    try {
      int number = Integer.parseInt(text);
      if (number >= 1 && number <= limit) {
        return number;
      }
    } catch (NumberFormatException notANumber) {
      // Falls through to the exception below.
    }
    throw new BadOptionException(
        name, "must be a whole number from 1 to %,d, but is '%s'.".formatted(limit, text));
  }
}
