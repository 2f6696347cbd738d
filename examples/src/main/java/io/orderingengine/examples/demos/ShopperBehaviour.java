package io.orderingengine.examples.demos;

import io.orderingengine.value.Money;

/** The behaviour of a simulated shopper in the flash sale. */
enum ShopperBehaviour {
  PAYS_AT_ONCE,
  CLICKS_TWICE,
  PAYS_LATER,
  CANCELS,
  HAS_NO_MONEY;

  /**
   * Returns the behaviour for a shopper's number. Sixteen of every twenty shoppers pay immediately.
   */
  static ShopperBehaviour of(int shopper) {
    return switch (shopper % 20) {
      case 3 -> CLICKS_TWICE;
      case 7 -> PAYS_LATER;
      case 11 -> CANCELS;
      case 15 -> HAS_NO_MONEY;
      default -> PAYS_AT_ONCE;
    };
  }

  Money balance() {
    return this == HAS_NO_MONEY ? Money.ZERO : Money.of(1_000_00);
  }
}
