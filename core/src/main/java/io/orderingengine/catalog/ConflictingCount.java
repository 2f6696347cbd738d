package io.orderingengine.catalog;

import io.orderingengine.value.Rejection;
import java.time.Instant;

/**
 * The option's last stock count has the same time, but other figures.
 *
 * @param optionId the option
 * @param countedAt the time of both counts
 */
public record ConflictingCount(ProductOptionId optionId, Instant countedAt) implements Rejection {
  @Override
  public String code() {
    return "CONFLICTING_COUNT";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Option %s already has a count at %s with other figures; give the correction a later time."
        .formatted(optionId, countedAt);
  }
}
