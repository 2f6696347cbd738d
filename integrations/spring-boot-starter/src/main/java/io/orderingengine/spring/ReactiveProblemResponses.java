package io.orderingengine.spring;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.value.RejectedException;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Converts the engine's rejections and exceptions to problem details on Spring WebFlux. */
@RestControllerAdvice(annotations = Controller.class)
@Order(-1)
class ReactiveProblemResponses {
  @ExceptionHandler
  ProblemDetail rejected(RejectedException rejected) {
    return ProblemDetailFactory.rejected(rejected);
  }

  /**
   * Responds with status 400. Also applies if a path variable, parameter or request body cannot be
   * parsed as an engine type.
   */
  @ExceptionHandler
  ProblemDetail invalid(InvalidArgumentException invalid) {
    return ProblemDetailFactory.invalid(invalid);
  }

  @ExceptionHandler({
    StoreUnavailableException.class,
    StoreTimeoutException.class,
    StoreConflictException.class,
    HostTransactionLostException.class,
    OutcomeUnknownException.class
  })
  ResponseEntity<ProblemDetail> unavailable(
      RuntimeException failure, HttpMethod method, ServerHttpRequest request) {
    return ProblemDetailFactory.unavailable(failure, method, request.getHeaders());
  }
}
