package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.RejectedException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.web.server.ResponseStatusException;

/** Tests the documented {@code @Recover} method, which only Spring Retry supports. */
@SpringBootTest(properties = "ordering-engine.jobs=false")
class RecoveryTests {
  @Autowired private TransactionRetryService retries;
  @Autowired private OrderingEngine engine;
  @Autowired private JdbcTemplate database;

  @Test
  void transactionThatIsAlwaysLostIsRecovered() {
    var attempts = new AtomicInteger();
    Runnable work =
        () -> {
          attempts.incrementAndGet();
          JpaShopSuite.breakConnection(database);
          engine.users().register(NewUser.named("Ada")).orElseThrow();
        };

    assertThatThrownBy(() -> retries.byAnnotation(work))
        .isInstanceOf(ResponseStatusException.class);
    assertThat(attempts).hasValue(20);
  }

  @Test
  void failureToBeginOrCommitIsRecovered() {
    for (RuntimeException failure :
        List.of(
            new CannotCreateTransactionException("begin"),
            new DataAccessResourceFailureException("commit on PostgreSQL"),
            new RecoverableDataAccessException("commit on MySQL"))) {
      assertThatThrownBy(() -> retries.giveUp(failure)).isInstanceOf(ResponseStatusException.class);
    }
  }

  @Test
  void rejectionIsNotWrapped() {
    Runnable work = () -> engine.orders().cancel(OrderId.of(987_654_321)).orElseThrow();

    assertThatThrownBy(() -> retries.byAnnotation(work)).isInstanceOf(RejectedException.class);
  }
}
