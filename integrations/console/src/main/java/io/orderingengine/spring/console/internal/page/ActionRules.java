package io.orderingengine.spring.console.internal.page;

import static java.util.Map.entry;

import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The application's settings for the operators' work.
 *
 * @param creditLimit the most credit that one action may add or take back; zero turns off every way
 *     to grant store credit
 * @param waiveLimit the most that may be waived of one order, or null for no limit
 * @param hidden the codes of the actions that are neither offered nor accepted
 * @param addressKeys the metadata keys that form an address, in the sequence of its lines; if
 *     empty, the key {@code address}
 */
public record ActionRules(
    Money creditLimit, @Nullable Money waiveLimit, Set<String> hidden, List<String> addressKeys) {
  /** The code that is no action of its own, but hides every way to grant store credit. */
  public static final String STORE_CREDIT = "store-credit";

  /** The actions that repeat, rename or undo others, each with the codes that also hide it. */
  private static final Map<String, Set<String>> HIDDEN_WITH =
      Map.ofEntries(
          entry("cancel-orders", Set.of("cancel")),
          entry("refund-orders", Set.of("refund")),
          entry("refund-units", Set.of("refund", "refund-items", "refund-orders")),
          entry("ship-orders", Set.of("ship")),
          entry("incoming", Set.of("stock")),
          entry("retry-events", Set.of("retry-event")),
          entry("return-payout", Set.of("credit-refund")),
          entry("credit-refund", Set.of(STORE_CREDIT)),
          entry("add-credit", Set.of(STORE_CREDIT)),
          entry("correct-payment", Set.of("confirm")));

  private static final Set<String> REFUND_FORMS = Set.of("refund", "refund-items");

  /** The codes that need a credit limit. A payout can return to its balance without one. */
  private static final Set<String> CREDIT =
      Set.of(STORE_CREDIT, "credit-refund", "add-credit", "take-credit");

  public static final ActionRules DEFAULT = new ActionRules(Money.ZERO, null, Set.of(), List.of());

  public ActionRules {
    addressKeys = addressKeys.isEmpty() ? List.of("address") : addressKeys;
  }

  /** Returns whether the action is off because the shop has not enabled credit. */
  boolean lacksCreditFor(String code) {
    return CREDIT.contains(code) && !creditLimit.isPositive();
  }

  /**
   * Returns whether the action is off, is hidden, or repeats a hidden action. Hiding both refund
   * forms also hides the refund of store credit and the payout, which also pay money out.
   */
  public boolean isHidden(String code) {
    return hidden.contains(code)
        || lacksCreditFor(code)
        || HIDDEN_WITH.getOrDefault(code, Set.of()).stream().anyMatch(hidden::contains)
        || ((code.equals("refund-store-credit") || code.equals("pay-out"))
            && hidden.containsAll(REFUND_FORMS));
  }

  public boolean restrictsWaivers() {
    return waiveLimit != null || isHidden("waive");
  }
}
