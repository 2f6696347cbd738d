package io.orderingengine.support;

/**
 * Marks the queries of the library's own stores, which hide no row. An application's decorator may
 * hide an order, so behind it the engine looks up even an order that it remembers.
 */
public interface UnfilteredQueries {
  /** Excludes an application's dynamic proxy, which may have copied its target's interfaces. */
  static boolean are(Object queries) {
    return queries instanceof UnfilteredQueries && !TransparentProxy.mayFilter(queries);
  }
}
