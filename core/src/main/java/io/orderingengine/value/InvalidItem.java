package io.orderingengine.value;

import io.orderingengine.support.Truncate;

/**
 * An item of a bulk job has an invalid value, or its stored rows cannot be used. A single call
 * would have thrown an exception.
 *
 * @param problem the message of that exception
 */
public record InvalidItem(String problem) implements Rejection {
  /** Creates the rejection. A text of more than 255 characters is shortened. */
  public InvalidItem {
    problem = Truncate.value(problem);
  }

  @Override
  public String code() {
    return "INVALID_ITEM";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "The item was skipped (%s). Correct it, and run the job again.".formatted(problem);
  }
}
