package io.orderingengine.jdbi.faults;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.EnumSet;
import java.util.Set;

/** The ways in which a socket read or write can fail. None of them closes the socket. */
enum SocketFault {
  IO_EXCEPTION,
  TIMEOUT,
  RUNTIME_EXCEPTION,
  ERROR,
  INTERRUPT,
  /** Counts whole statements instead of reads and writes. */
  SENT_TWICE;

  static final Set<SocketFault> OF_SOCKETS = Set.copyOf(EnumSet.range(IO_EXCEPTION, INTERRUPT));

  void raise() throws IOException {
    switch (this) {
      case IO_EXCEPTION -> throw new IOException("injected");
      case TIMEOUT -> throw new SocketTimeoutException("injected");
      case RUNTIME_EXCEPTION -> throw new NullPointerException("injected");
      case ERROR -> throw new OutOfMemoryError("injected");
      case INTERRUPT -> Thread.currentThread().interrupt();
      case SENT_TWICE -> throw new IllegalStateException("no socket sends twice");
    }
  }
}
