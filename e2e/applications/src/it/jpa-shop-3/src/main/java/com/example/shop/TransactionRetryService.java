package com.example.shop;

import io.orderingengine.exception.StoreException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.orm.jpa.JpaSystemException;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.server.ResponseStatusException;

/**
 * Uses Spring Retry to retry a transaction after a conflict, either by annotation or by template.
 */
@Service
@EnableRetry
public class TransactionRetryService {
  private final TransactionTemplate transaction;

  TransactionRetryService(TransactionTemplate transaction) {
    this.transaction = transaction;
  }

  // tag::retryOnBoot3[]
  @Retryable(
      retryFor = {
        ConcurrencyFailureException.class,
        DataAccessResourceFailureException.class,
        RecoverableDataAccessException.class,
        org.hibernate.TransactionException.class
      },
      maxAttempts = 20,
      backoff = @Backoff(delay = 10, maxDelay = 500))
  @Transactional
  // end::retryOnBoot3[]
  public Runnable byAnnotation(Runnable work) {
    work.run();
    return work;
  }

  // tag::recover[]
  @Recover
  public <T> T giveUp(RuntimeException failure) {
    if (failure instanceof StoreException
        || failure instanceof CannotCreateTransactionException
        || failure instanceof ConcurrencyFailureException
        || failure instanceof DataAccessResourceFailureException
        || failure instanceof RecoverableDataAccessException
        || failure instanceof JpaSystemException) {
      throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, "Try again", failure);
    }
    throw failure; // for example, a rejection
  }

  // end::recover[]

  public void byTemplate(Runnable work) {
    RetryTemplate.builder()
        .maxAttempts(5)
        .uniformRandomBackoff(10, 500)
        .retryOn(ConcurrencyFailureException.class)
        .traversingCauses()
        .build()
        .execute(
            attempt -> {
              transaction.executeWithoutResult(status -> work.run());
              return null;
            });
  }
}
