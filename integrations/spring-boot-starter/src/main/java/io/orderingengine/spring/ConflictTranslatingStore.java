package io.orderingengine.spring;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.CannotAcquireLockException;

/**
 * A store decorator that lets Spring's retry support recognize conflicts in the application's
 * transactions. Adds a {@link org.springframework.dao.ConcurrencyFailureException} to the cause
 * chain of each conflict, because {@code @Retryable} inspects the causes of an exception. Conflicts
 * in the engine's own transactions are not translated, because the engine retries them itself.
 */
final class ConflictTranslatingStore extends ForwardingStore {
  ConflictTranslatingStore(OrderingStore store) {
    super(store);
  }

  @Override
  public @Nullable OrderingStore joined() {
    OrderingStore joined = translating(super::joined);
    return joined == null
        ? null
        : new RollbackEnforcingStore(translating(OrderingStore.class, joined));
  }

  private static <R extends @Nullable Object> R translating(Supplier<R> call) {
    try {
      return call.get();
    } catch (StoreException failure) {
      throw retryable(failure);
    }
  }

  /**
   * Wraps a store or query interface in a proxy that translates conflicts, because any of its
   * methods can throw one.
   */
  private static <T> T translating(Class<T> type, T target) {
    InvocationHandler translator =
        (self, method, arguments) -> {
          try {
            Object result = method.invoke(target, arguments);
            if (result instanceof LockingReads reads) {
              return translating(LockingReads.class, reads);
            }
            return result instanceof StoreQueries queries
                ? translating(StoreQueries.class, queries)
                : result;
          } catch (InvocationTargetException e) {
            Throwable failure = e.getTargetException();
            throw failure instanceof StoreException storeFailure
                ? retryable(storeFailure)
                : failure;
          }
        };
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, translator));
  }

  /**
   * Returns a copy of the exception with a {@link CannotAcquireLockException} as its cause, if
   * retrying the transaction may succeed. Returns other exceptions unchanged.
   */
  static StoreException retryable(StoreException failure) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    if (cause instanceof CannotAcquireLockException) {
      return failure;
    }
    String message = String.valueOf(failure.getMessage());
    // Unlike the store's own message, a driver's message may contain the values of a row.
    String reason =
        failure instanceof HostTransactionLostException
            ? String.valueOf(cause.getMessage())
            : message;
    var conflict = new CannotAcquireLockException(reason, cause);
    StoreException copy;
    if (failure instanceof HostTransactionLostException) {
      copy = new HostTransactionLostException(conflict);
    } else if (failure instanceof StoreTimeoutException) {
      copy = new StoreTimeoutException(message, conflict);
    } else if (failure instanceof StoreGuardException) {
      copy = new StoreGuardException(message, conflict);
    } else if (failure instanceof StoreConflictException) {
      copy = new StoreConflictException(message, conflict);
    } else {
      return failure;
    }
    copy.setStackTrace(failure.getStackTrace());
    for (Throwable earlier : failure.getSuppressed()) {
      copy.addSuppressed(earlier);
    }
    return copy;
  }
}
