package io.orderingengine.contract.model;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The text format in which the results and rows of the model and the engine are compared. */
final class Text {
  static final String BAD = "bad argument";
  static final String OFF = "off";
  static final String NOTHING = "nothing";
  static final String ORDER_MONEY = "money of the order";
  private static final String NO = "no ";

  private Text() {}

  /** Formats a rejection from its code and fields. */
  static String no(String code, Object... facts) {
    return NO + line(code, facts);
  }

  static boolean isAccepted(String answer) {
    return !answer.startsWith(NO) && !answer.equals(BAD);
  }

  /** Formats a row or a result as its kind followed by its values, with "-" for null. */
  static String line(String what, Object... facts) {
    return what
        + Arrays.stream(facts)
            .map(fact -> " " + (fact == null ? "-" : fact))
            .collect(Collectors.joining());
  }
}
