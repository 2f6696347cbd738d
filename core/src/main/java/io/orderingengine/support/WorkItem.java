package io.orderingengine.support;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The name of something that a background loop works on, such as "order 17". A failure that carries
 * the name can show it without its message, which may quote a row.
 */
public record WorkItem(String kind, Object id) {
  public static WorkItem order(long id) {
    return new WorkItem("order", id);
  }

  /** Adds this name to a new exception, and returns the exception. */
  public <T extends Throwable> T attachTo(T failure) {
    failure.addSuppressed(new Name(toString()));
    return failure;
  }

  /** Returns the name that was attached to a failure. */
  public static Optional<String> nameIn(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(Name.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage);
  }

  @Override
  public String toString() {
    return kind + " " + id;
  }

  private static final class Name extends Exception {
    private static final long serialVersionUID = 1;

    Name(String name) {
      super(name, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }
}
