package io.orderingengine.contract.support;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Buffers the engine's log during a test, and publishes it only if the test fails. The contract
 * injects hundreds of failures, which the engine logs with their stack traces.
 *
 * <p>The engine also logs on its own threads, so a record belongs to every running test. The logger
 * is restored whenever no test is running. A logging configuration file turns the buffering off.
 * Thread-safe: {@link #RUNNING} guards itself and the logger's settings.
 */
public final class LogOnFailureExtension implements BeforeEachCallback, AfterEachCallback {
  private static final Logger ENGINE = Logger.getLogger("io.orderingengine");
  private static final Map<String, List<LogRecord>> RUNNING = new HashMap<>();
  private static final Handler BUFFER = new BufferingHandler();

  @Override
  public void beforeEach(ExtensionContext test) {
    synchronized (RUNNING) {
      if (RUNNING.isEmpty()) {
        if (isLoggingConfigured()) {
          return;
        }
        ENGINE.addHandler(BUFFER);
        ENGINE.setUseParentHandlers(false);
      }
      RUNNING.put(test.getUniqueId(), new ArrayList<>());
    }
  }

  private static boolean isLoggingConfigured() {
    return System.getProperty("java.util.logging.config.file") != null
        || !ENGINE.getUseParentHandlers();
  }

  @Override
  public void afterEach(ExtensionContext test) {
    List<LogRecord> records = stopBuffering(test);
    if (test.getExecutionException().isPresent()) {
      records.forEach(ENGINE.getParent()::log);
    }
  }

  private static List<LogRecord> stopBuffering(ExtensionContext test) {
    synchronized (RUNNING) {
      List<LogRecord> records = RUNNING.remove(test.getUniqueId());
      if (records == null) {
        return List.of();
      }
      if (RUNNING.isEmpty()) {
        ENGINE.setUseParentHandlers(true);
        ENGINE.removeHandler(BUFFER);
      }
      return records;
    }
  }

  private static final class BufferingHandler extends Handler {
    @Override
    public void publish(LogRecord entry) {
      // The source is inferred from the stack on first use, which must happen on this thread.
      entry.setSourceClassName(entry.getSourceClassName());
      synchronized (RUNNING) {
        RUNNING.values().forEach(records -> records.add(entry));
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
