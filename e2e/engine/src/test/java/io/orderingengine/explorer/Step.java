package io.orderingengine.explorer;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * An action, and when the shop records it.
 *
 * @param isLate whether the fact stays unrecorded until a later step
 */
public record Step(ShopAction action, boolean isLate) {
  static final List<Step> ALL =
      Arrays.stream(ShopAction.values())
          .flatMap(each -> each.isFact() ? Stream.of(of(each), late(each)) : Stream.of(of(each)))
          .toList();

  public static Step of(ShopAction action) {
    return new Step(action, false);
  }

  static Step late(ShopAction action) {
    return new Step(action, true);
  }

  public boolean isPossible(SmallShop shop) {
    return action.isPossible(shop);
  }

  public void run(SmallShop shop) {
    action.run(shop);
    if (!isLate && action.source == ShopAction.Source.WAREHOUSE) {
      shop.clerk.recordParcels();
    } else if (!isLate && action.source == ShopAction.Source.PROVIDER) {
      shop.clerk.recordLastWebhook();
    }
  }

  @Override
  public String toString() {
    return isLate ? action + " (unrecorded)" : action.toString();
  }
}
