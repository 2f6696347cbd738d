package io.orderingengine.spring;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.support.ThrottledLogger;
import io.orderingengine.support.Truncate;
import io.orderingengine.value.RejectedException;
import io.orderingengine.value.Rejection;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

/** Creates problem details (RFC 9457) from the engine's rejections and exceptions. */
final class ProblemDetailFactory {
  /** The prefix of the {@code type} URI, which clients use to distinguish problems. */
  private static final String TYPE_PREFIX = "urn:ordering-engine:problem:";

  /** Status 413, created from its number because Spring 6 and 7 name the constant differently. */
  static final HttpStatusCode TOO_LARGE = HttpStatusCode.valueOf(413);

  private static final Set<HttpMethod> SAFE_METHODS =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  private static final Logger LOGGER = System.getLogger("io.orderingengine.spring");

  private static final ThrottledLogger TIMEOUTS = new ThrottledLogger(LOGGER);
  private static final ThrottledLogger OUTAGES = new ThrottledLogger(LOGGER);

  private ProblemDetailFactory() {}

  static ProblemDetail rejected(RejectedException rejected) {
    Rejection reason = rejected.reason();
    ProblemDetail problem = problem(status(reason.kind()), reason.code(), reason.message());
    problem.setProperty("facts", reason);
    return problem;
  }

  private static HttpStatus status(Rejection.Kind kind) {
    return switch (kind) {
      case NOT_FOUND -> HttpStatus.NOT_FOUND;
      case CONFLICT -> HttpStatus.CONFLICT;
      case LIMIT -> HttpStatus.UNPROCESSABLE_ENTITY;
    };
  }

  static ProblemDetail invalid(InvalidArgumentException invalid) {
    ProblemDetail problem =
        problem(HttpStatus.BAD_REQUEST, "INVALID_ARGUMENT", String.valueOf(invalid.getMessage()));
    problem.setProperty("field", invalid.field());
    return problem;
  }

  static ProblemDetail cartTooLarge(int maxBytes) {
    return problem(
        TOO_LARGE,
        "CART_TOO_LARGE",
        "The cart has more than " + maxBytes + " bytes; send fewer items.");
  }

  /**
   * Returns the 503 response for a busy or unreachable database. The response asks the client to
   * retry, unless a retry could apply the command twice.
   */
  static ResponseEntity<ProblemDetail> unavailable(
      RuntimeException failure, HttpMethod method, HttpHeaders headers) {
    log(failure);
    if (SAFE_METHODS.contains(method)) {
      return tryAgain("The shop is busy. Try again in a moment.");
    }
    if (headers.getFirst("Idempotency-Key") != null) {
      return tryAgain(
          "The shop is busy. Send the same request again, with the same Idempotency-Key.");
    }
    return failure instanceof OutcomeUnknownException
        ? ResponseEntity.of(
                problem(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "OUTCOME_UNKNOWN",
                    "The shop cannot tell whether this was done. Check before you send it again."))
            .build()
        : tryAgain("The shop is busy. Send the same request again.");
  }

  /** Timeouts and outages fail thousands of requests, so each warns only once per minute. */
  private static void log(RuntimeException failure) {
    String message = "responding with status 503: " + Truncate.failure(failure);
    if (failure instanceof ShopOverloadedException
        || failure.getCause() instanceof ShopOverloadedException) {
      LOGGER.log(Level.DEBUG, message); // the engine warns of an overload itself
    } else if (failure instanceof StoreTimeoutException) {
      TIMEOUTS.warnOrDebug(message);
    } else if (failure instanceof StoreUnavailableException) {
      OUTAGES.warnOrDebug(message);
    } else {
      LOGGER.log(Level.WARNING, message);
    }
  }

  private static ResponseEntity<ProblemDetail> tryAgain(String detail) {
    ProblemDetail problem = problem(HttpStatus.SERVICE_UNAVAILABLE, "TRY_AGAIN", detail);
    return ResponseEntity.of(problem).header(HttpHeaders.RETRY_AFTER, "1").build();
  }

  private static ProblemDetail problem(HttpStatusCode status, String code, String detail) {
    ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
    problem.setType(URI.create(TYPE_PREFIX + code.toLowerCase(Locale.ROOT).replace('_', '-')));
    problem.setProperty("code", code);
    return problem;
  }
}
