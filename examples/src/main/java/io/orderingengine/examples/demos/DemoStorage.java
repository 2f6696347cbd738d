package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import java.util.function.Function;

/** The storage that holds a demo's rows until the demo ends. */
interface DemoStorage extends AutoCloseable {

  /** Opens an engine on this storage, applies {@code work} to it, and closes the engine. */
  <R> R withEngine(Function<OrderingEngine, R> work);

  /** Returns a display name, such as {@code PostgreSQL 18.1}. */
  String name();

  @Override
  void close();

  /**
   * Opens the storage that the options select: an H2 file, the in-memory store, or a database
   * server.
   */
  static DemoStorage open(DemoOptions options) {
    String url = options.text("jdbc.url");
    String store = options.text("store");
    if (url != null) {
      if (store != null) {
        throw new BadOptionException("store", "cannot be combined with jdbc.url.");
      }
      return DatabaseDemoStorage.open(
          url, options.text("jdbc.user"), options.text("jdbc.password"));
    }
    if (store == null || store.equals("h2")) {
      return DatabaseDemoStorage.open(DatabaseDemoStorage.H2_FILE, null, null);
    }
    if (store.equals("memory")) {
      return new InMemoryDemoStorage(InMemoryStore.create());
    }
    throw new BadOptionException("store", "must be h2 or memory, but is '%s'.".formatted(store));
  }
}
