package io.orderingengine.spring.console;

import io.orderingengine.value.Money;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The application's limits on what operators may do.
 *
 * @param creditLimit the most credit that one action may add or take back; zero turns both off
 * @param waiveLimit the most that may be waived of one order, or null for no limit
 * @param hidden the codes of the actions that are neither offered nor accepted
 */
record ActionRules(Money creditLimit, @Nullable Money waiveLimit, Set<String> hidden) {
  static final ActionRules DEFAULT = new ActionRules(Money.ZERO, null, Set.of());
}
