package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests that a conflict exception gets a cause that Spring recognizes as retryable. The exception
 * must keep its type, message and stack trace.
 */
final class ConflictTranslatingStoreTest {
  /**
   * Returns a store that simulates a joined transaction, in which every commit and query throws
   * {@code failure}.
   */
  private static OrderingStore failing(RuntimeException failure) {
    return new ConflictTranslatingStore(
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public OrderingStore joined() {
            return this;
          }

          @Override
          public void commit(Changes changes) {
            throw failure;
          }

          @Override
          public StoreQueries queries() {
            return (StoreQueries)
                Proxy.newProxyInstance(
                    StoreQueries.class.getClassLoader(),
                    new Class<?>[] {StoreQueries.class},
                    (self, method, arguments) -> {
                      throw failure;
                    });
          }
        });
  }

  private static Throwable thrown(RuntimeException failure) {
    return catchThrowable(() -> failing(failure).joined().commit(Changes.none()));
  }

  static Stream<StoreException> conflicts() {
    var cause = new SQLException("deadlock", "40001");
    return Stream.of(
        new HostTransactionLostException(new StoreConflictException("deadlock", cause)),
        new StoreTimeoutException("a row is locked", cause),
        new StoreConflictException("a conflict", cause),
        new StoreGuardException("a row has changed"));
  }

  @ParameterizedTest
  @MethodSource("conflicts")
  void translatedConflictHasConcurrencyFailureExceptionAsCause(StoreException conflict) {
    conflict.addSuppressed(new IllegalStateException("an earlier one"));
    Throwable thrown = thrown(conflict);
    assertThat(thrown)
        .isExactlyInstanceOf(conflict.getClass())
        .hasMessage(conflict.getMessage())
        .hasCauseInstanceOf(ConcurrencyFailureException.class)
        .hasRootCause(root(conflict));
    assertThat(thrown.getSuppressed()).isEqualTo(conflict.getSuppressed());
    assertThat(thrown.getStackTrace()).isEqualTo(conflict.getStackTrace());
  }

  private static Throwable root(Throwable failure) {
    return failure.getCause() == null ? failure : root(failure.getCause());
  }

  @Test
  void otherExceptionsAreRethrownUnchanged() {
    for (RuntimeException failure :
        new RuntimeException[] {
          new StoreUnavailableException("the database is down"),
          new StoreException("a constraint is violated"),
          new OutcomeUnknownException("no response", null),
          new IllegalStateException("the transaction is read-only")
        }) {
      assertThat(thrown(failure)).isSameAs(failure);
    }
  }

  @Test
  void springRollsBackAbortedTransaction() {
    var lost = new HostTransactionLostException(new StoreConflictException("a stale snapshot"));
    var database = new DriverManagerDataSource("jdbc:h2:mem:");
    var transactions = new TransactionTemplate(new DataSourceTransactionManager(database));
    OrderingStore joined = failing(lost).joined();
    assertThat(
            catchThrowable(
                () ->
                    transactions.executeWithoutResult(
                        open ->
                            assertThat(catchThrowable(() -> joined.abort(lost)))
                                .isInstanceOf(HostTransactionLostException.class)
                                .hasCauseInstanceOf(ConcurrencyFailureException.class))))
        .isInstanceOf(UnexpectedRollbackException.class)
        .hasCause(lost);
  }

  @Test
  void deadlockInQueryIsAlsoTranslated() {
    var lost = new HostTransactionLostException(new SQLException("deadlock", "40001"));
    OrderingStore joined = failing(lost).joined();
    assertThat(catchThrowable(() -> joined.queries().find(Table.ORDERS, 1)))
        .hasCauseInstanceOf(ConcurrencyFailureException.class);
  }

  @Test
  void addedCauseDoesNotRepeatTheDriversMessage() {
    var driver = new SQLException("Duplicate entry '12 Analytical Row'");
    assertThat(ConflictTranslatingStore.retryable(new StoreGuardException("a duplicate", driver)))
        .cause()
        .hasMessage("a duplicate")
        .hasCause(driver);
  }
}
