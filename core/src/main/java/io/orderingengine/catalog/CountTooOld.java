package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;
import java.time.Instant;

/**
 * The stock count is more than seven days old.
 *
 * @param optionId the option
 * @param countedAt when the stock was counted
 */
public record CountTooOld(ProductOptionId optionId, Instant countedAt) implements Rejection {
  @Override
  public String code() {
    return "COUNT_TOO_OLD";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "The count of option %s at %s is more than seven days old; count again."
        .formatted(optionId, countedAt);
  }
}
