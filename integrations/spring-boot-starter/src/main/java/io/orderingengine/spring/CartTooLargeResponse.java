package io.orderingengine.spring;

import org.springframework.core.annotation.Order;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Responds to a cart above the {@link CartSizeLimit} with a problem detail. Unlike {@link
 * ProblemResponses}, this advice also applies to {@code RouterFunction} endpoints.
 */
@RestControllerAdvice
@Order(-1)
class CartTooLargeResponse {
  @ExceptionHandler
  ProblemDetail tooLarge(CartSizeLimit.TooLargeException tooLarge) {
    return tooLarge.getBody();
  }
}
