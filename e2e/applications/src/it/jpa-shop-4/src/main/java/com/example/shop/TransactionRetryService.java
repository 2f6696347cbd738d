package com.example.shop;

import java.time.Duration;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Uses Spring's built-in retry support to retry a transaction after a conflict, either by
 * annotation or by template.
 */
@Service
@EnableResilientMethods
public class TransactionRetryService {
  private final TransactionTemplate transaction;

  TransactionRetryService(TransactionTemplate transaction) {
    this.transaction = transaction;
  }

  // tag::retryOnBoot4[]
  @Retryable(
      includes = {
        ConcurrencyFailureException.class,
        DataAccessResourceFailureException.class,
        RecoverableDataAccessException.class,
        org.hibernate.TransactionException.class
      },
      maxRetries = 19,
      delay = 100,
      jitter = 400)
  @Transactional
  // end::retryOnBoot4[]
  public void byAnnotation(Runnable work) {
    work.run();
  }

  public void byTemplate(Runnable work) {
    RetryPolicy onConflicts =
        RetryPolicy.builder()
            .includes(ConcurrencyFailureException.class)
            .maxRetries(5)
            .delay(Duration.ofMillis(250))
            .jitter(Duration.ofMillis(240))
            .build();
    try {
      new RetryTemplate(onConflicts)
          .execute(
              () -> {
                transaction.executeWithoutResult(status -> work.run());
                return true;
              });
    } catch (RetryException e) {
      throw new IllegalStateException(e);
    }
  }
}
