package io.orderingengine.spring;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.RejectedException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/**
 * Converts the engine's rejections and exceptions to problem details on Spring MVC. This advice
 * takes precedence over Spring's own exception handler and over an application's catch-all handler.
 * It applies only to controllers, because other endpoints, such as the actuator's, have their own
 * error handling.
 */
@RestControllerAdvice(annotations = Controller.class)
@Order(-1)
class ProblemResponses implements ResponseBodyAdvice<Object> {
  @Override
  public boolean supports(
      MethodParameter method, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  /**
   * Unwraps an {@link Outcome} that a controller returns. An accepted outcome is replaced by its
   * value, and a rejected outcome results in a problem detail.
   */
  @Override
  public @Nullable Object beforeBodyWrite(
      @Nullable Object body,
      MethodParameter method,
      MediaType type,
      Class<? extends HttpMessageConverter<?>> converter,
      ServerHttpRequest request,
      ServerHttpResponse response) {
    return body instanceof Outcome<?> outcome ? outcome.orElseThrow() : body;
  }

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
      RuntimeException failure, HttpMethod method, HttpServletRequest request) {
    return ProblemDetailFactory.unavailable(
        failure, method, new ServletServerHttpRequest(request).getHeaders());
  }
}
