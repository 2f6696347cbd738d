package io.orderingengine.spring;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** A log handler that captures the starter's messages until the handler is closed. */
final class StarterLogCapture extends Handler implements AutoCloseable {
  private final Logger logger = Logger.getLogger("io.orderingengine.spring");
  private final List<String> messages = new CopyOnWriteArrayList<>();

  StarterLogCapture() {
    logger.addHandler(this);
  }

  List<String> messages() {
    return messages;
  }

  @Override
  public void publish(LogRecord message) {
    messages.add(message.getMessage());
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
