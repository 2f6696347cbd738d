package io.orderingengine.support;

import java.util.function.Consumer;

/**
 * A base class for the field holder of an immutable object. To change a field, the object clones
 * its holder, modifies the clone, and wraps the clone in a new object. A subclass only declares the
 * fields.
 *
 * @param <F> the subclass
 */
public abstract class CopyOnWriteFields<F extends CopyOnWriteFields<F>> implements Cloneable {
  /** Returns a clone to which {@code change} has been applied. */
  public final F with(Consumer<F> change) {
    try {
      @SuppressWarnings("unchecked") // a clone has the class of its original
      F copy = (F) clone();
      change.accept(copy);
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError("it implements Cloneable", e);
    }
  }
}
