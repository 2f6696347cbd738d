package io.orderingengine.internal.maintenance;

import java.lang.ref.WeakReference;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The background threads' reference to the object whose work they do. If the reference is weak, the
 * threads end after the owner has been garbage collected, so a test that never closes its engine
 * leaks nothing. Thread-safe.
 */
public final class TaskOwner<T> {
  private final WeakReference<T> weak;
  private final MaintenanceRunner runner;
  private volatile @Nullable T strong;

  /** Creates a strong reference. */
  public TaskOwner(T owner, MaintenanceRunner runner) {
    weak = new WeakReference<>(owner);
    strong = owner;
    this.runner = runner;
  }

  public void setWeak(boolean isWeak) {
    strong = isWeak ? null : get();
  }

  private @Nullable T get() {
    T owner = strong;
    return owner == null ? weak.get() : owner;
  }

  /** Returns a batch that passes the owner to {@code work}, which must not capture the owner. */
  public TaskRun.Batch batch(BiPredicate<T, TaskRun> work) {
    return run -> {
      T owner = get();
      if (owner == null) {
        runner.stop();
        return false;
      }
      return work.test(owner, run);
    };
  }
}
