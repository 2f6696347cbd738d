package io.orderingengine.jdbi.faults;

import java.io.IOException;
import java.net.SocketTimeoutException;

/** The ways in which a socket read or write can fail. None of them closes the socket. */
enum SocketFault {
  IO_EXCEPTION,
  TIMEOUT,
  RUNTIME_EXCEPTION,
  ERROR,
  INTERRUPT;

  void raise() throws IOException {
    switch (this) {
      case IO_EXCEPTION -> throw new IOException("injected");
      case TIMEOUT -> throw new SocketTimeoutException("injected");
      case RUNTIME_EXCEPTION -> throw new NullPointerException("injected");
      case ERROR -> throw new OutOfMemoryError("injected");
      case INTERRUPT -> Thread.currentThread().interrupt();
    }
  }
}
