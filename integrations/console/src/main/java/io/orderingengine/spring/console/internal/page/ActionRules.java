package io.orderingengine.spring.console.internal.page;

import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The application's settings for the operators' work.
 *
 * @param creditLimit the most credit that one action may add or take back; zero turns both off
 * @param waiveLimit the most that may be waived of one order, or null for no limit
 * @param hidden the codes of the actions that are neither offered nor accepted
 * @param addressKeys the metadata keys that form an address, in the sequence of its lines
 */
public record ActionRules(
    Money creditLimit, @Nullable Money waiveLimit, Set<String> hidden, List<String> addressKeys) {
  /** The actions that repeat or rename another action, each with that action. */
  private static final Map<String, String> REPEATED =
      Map.of(
          "cancel-orders",
          "cancel",
          "refund-orders",
          "refund",
          "ship-orders",
          "ship",
          "retry-events",
          "retry-event",
          "return-payout",
          "credit-refund");

  private static final Set<String> REFUND_FORMS = Set.of("refund", "refund-items");

  public static final ActionRules DEFAULT = new ActionRules(Money.ZERO, null, Set.of(), List.of());

  /**
   * Returns whether the action is hidden, or repeats a hidden action. Hiding both refund forms also
   * hides the refund of store credit, which older settings cannot name.
   */
  public boolean isHidden(String code) {
    return hidden.contains(code)
        || hidden.contains(REPEATED.getOrDefault(code, code))
        || (code.equals("refund-store-credit") && hidden.containsAll(REFUND_FORMS));
  }

  public boolean restrictsWaivers() {
    return waiveLimit != null || isHidden("waive");
  }
}
