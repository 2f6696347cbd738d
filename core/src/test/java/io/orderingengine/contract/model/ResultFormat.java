package io.orderingengine.contract.model;

import java.util.Arrays;
import java.util.stream.Collectors;

/** The text format used to compare the model's results and rows with the engine's. */
public final class ResultFormat {
  public static final String INVALID_ARGUMENT = "bad argument";

  public static final String NOTHING = "nothing";
  public static final String ORDER_MONEY = "money of the order";
  private static final String REJECTION_PREFIX = "no ";

  private ResultFormat() {}

  /** Formats a rejection from its code and fields. */
  public static String rejection(String code, Object... facts) {
    return REJECTION_PREFIX + line(code, facts);
  }

  /**
   * Omits the issued coupon from the rejection of a claim whose conditions the cart does not meet.
   * The engine reports the campaign's id there if the user never held the coupon.
   */
  public static String withoutClaimedId(boolean isClaim, String answer) {
    return isClaim
        ? answer.replaceFirst("(BELOW_MINIMUM_ORDER|COUPON_NOT_APPLICABLE) \\d+", "$1 -")
        : answer;
  }

  public static boolean isAccepted(String answer) {
    return !answer.startsWith(REJECTION_PREFIX) && !answer.equals(INVALID_ARGUMENT);
  }

  /** Formats a row or a result as its kind followed by its values, with "-" for null. */
  public static String line(String what, Object... facts) {
    return what
        + Arrays.stream(facts)
            .map(fact -> " " + (fact == null ? "-" : fact))
            .collect(Collectors.joining());
  }
}
