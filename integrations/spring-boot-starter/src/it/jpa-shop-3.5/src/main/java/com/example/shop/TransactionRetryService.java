package com.example.shop;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Retryable;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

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

  @Retryable(
      retryFor = ConcurrencyFailureException.class,
      maxAttempts = 5,
      backoff = @Backoff(delay = 10, maxDelay = 500))
  @Transactional
  public void byAnnotation(Runnable work) {
    work.run();
  }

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
