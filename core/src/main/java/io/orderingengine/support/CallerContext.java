package io.orderingengine.support;

/** A listener that needs something from the thread that starts an async call, such as its trace. */
public interface CallerContext {
  /** Returns the listener for the call that this thread is starting. */
  Object capture();
}
