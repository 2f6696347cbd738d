package io.orderingengine.memory;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs queries so that they do not see concurrent commits. */
interface ReadIsolation {
  <R extends @Nullable Object> R read(Supplier<R> query);
}
