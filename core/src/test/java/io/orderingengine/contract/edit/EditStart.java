package io.orderingengine.contract.edit;

import java.util.List;
import java.util.stream.Stream;

/** How two coats and a mug were bought, with a fee and a discount of 10%. */
public record EditStart(Paid paid, Tax tax) {
  public static final List<EditStart> ALL =
      Stream.of(Paid.values())
          .flatMap(paid -> Stream.of(Tax.values()).map(tax -> new EditStart(paid, tax)))
          .toList();

  /** What has paid the order. */
  public enum Paid {
    BY_CARD,
    FROM_BALANCE,
    BY_BOTH,
    NOT_YET
  }

  /** Every rate is 25%, and no amount needs rounding. */
  public enum Tax {
    NONE,
    INCLUDED,
    ADDED
  }

  long gross(long price) {
    return tax == Tax.ADDED ? price * 5 / 4 : price;
  }

  long taxIn(long gross) {
    return tax == Tax.NONE ? 0 : gross / 5;
  }
}
