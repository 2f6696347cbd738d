package io.orderingengine.spring.console.internal.action;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The codes that forms post. During a rolling upgrade, a form can reach a process of the previous
 * release, which ignores unknown fields but refuses an unknown code. So a form that gains a
 * meaningful field posts a new code. Links, scripts and the hidden actions keep using the action's
 * own code.
 */
public final class FormCodes {
  /** The code that an action's form posts, if it differs from the action's code. */
  private static final Map<String, String> POSTED =
      Map.ofEntries(
          entry("waive", "waive-v2"), // amount
          entry("accept", "accept-v2"), // days
          entry("incoming", "incoming-v2"), // onHand
          entry("confirm", "confirm-v2"), // bankReference
          entry("ship", "ship-v2"), // tracking
          entry("ship-orders", "ship-orders-v3"), // v2: tracking; v3: omissions
          entry("already-left", "already-left-v2"), // tracking
          entry("refund-store-credit", "refund-store-credit-v2"), // amount
          entry("refund", "refund-v3"), // v2: refundTo and preview; v3: the review
          entry("refund-items", "refund-items-v4")); // v3: reductions and fee; v4: return fees

  /** The other codes that scripts may post, each with its action. */
  private static final Map<String, String> SUPERSEDED =
      Map.of(
          "ship-orders-v2",
          "ship-orders",
          "refund-v2",
          "refund",
          "refund-items-v2",
          "refund-items",
          "refund-items-v3",
          "refund-items");

  private FormCodes() {}

  /** Returns the code that the form posts, given any code of its action. */
  public static String posted(String code) {
    return POSTED.getOrDefault(action(code), code);
  }

  /** Returns the action's own code, given any of its codes. */
  public static String action(String code) {
    return POSTED.keySet().stream()
        .filter(action -> code.equals(POSTED.get(action)))
        .findAny()
        .orElse(SUPERSEDED.getOrDefault(code, code));
  }
}
