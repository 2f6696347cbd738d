package io.orderingengine.support;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The name of something that a background loop works on, such as "order 17". A failure that carries
 * the name can show it without its message, which may quote a row.
 */
public final class WorkItem {
  private final String name;

  public WorkItem(String kind, Object id) {
    name = kind + " " + id;
  }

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
    return name;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof WorkItem item && name.equals(item.name);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  private static final class Name extends Exception {
    private static final long serialVersionUID = 1;

    Name(String name) {
      super(name, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }
}
