package io.orderingengine.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.RejectedException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Controller;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.MockMvcWebTestClient;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Tests the problem details that Spring MVC and WebFlux return when the engine throws an exception.
 */
final class ProblemResponsesTest {
  @RestController
  static final class Shop {
    @RequestMapping("/{problem}")
    Order call(@PathVariable String problem) {
      if (problem.equals("away")) {
        throw new StoreUnavailableException("the server is gone");
      }
      if (problem.equals("unknown")) {
        throw new OutcomeUnknownException("the server is gone", null);
      }
      try (var engine =
          OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build()) {
        return engine.orders().cancel(OrderId.of(7)).orElseThrow();
      }
    }
  }

  static List<WebTestClient> clients() {
    return List.of(
        MockMvcWebTestClient.bindToController(new Shop())
            .controllerAdvice(new ProblemResponses())
            .build(),
        WebTestClient.bindToController(new Shop())
            .controllerAdvice(new ReactiveProblemResponses())
            .build());
  }

  private static ProblemDetail problem(WebTestClient.RequestHeadersSpec<?> request, int status) {
    return requireNonNull(
        request
            .exchange()
            .expectStatus()
            .isEqualTo(status)
            .expectBody(ProblemDetail.class)
            .returnResult()
            .getResponseBody());
  }

  @ParameterizedTest
  @MethodSource("clients")
  void retryAdviceForGetRequestDoesNotMentionIdempotencyKey(WebTestClient client) {
    ProblemDetail problem = problem(client.get().uri("/away"), 503);
    assertThat(problem.getProperties()).containsEntry("code", "TRY_AGAIN");
    assertThat(problem.getDetail()).contains("Try again").doesNotContain("Idempotency-Key");
  }

  @ParameterizedTest
  @MethodSource("clients")
  void retryIsSuggestedWhenPostRequestHasIdempotencyKey(WebTestClient client) {
    for (String path : List.of("/away", "/unknown")) {
      var keyed = client.post().uri(path).header("Idempotency-Key", "cart-1");
      ProblemDetail problem = problem(keyed, 503);
      assertThat(problem.getProperties()).containsEntry("code", "TRY_AGAIN");
      assertThat(problem.getDetail()).contains("with the same Idempotency-Key");
    }
  }

  @ParameterizedTest
  @MethodSource("clients")
  void retryIsNotSuggestedIfOutcomeIsUnknownAndRequestHasNoKey(WebTestClient client) {
    assertThat(problem(client.post().uri("/away"), 503).getDetail())
        .contains("again")
        .doesNotContain("Idempotency-Key");
    ProblemDetail unknown = problem(client.post().uri("/unknown"), 503);
    assertThat(unknown.getProperties()).containsEntry("code", "OUTCOME_UNKNOWN");
    assertThat(unknown.getDetail()).contains("Check before you send it again");
    client.post().uri("/unknown").exchange().expectHeader().doesNotExist("Retry-After");
  }

  @Test
  void overloadAsksForARetryWithoutAWarningPerRequest() {
    var refusal = new ShopOverloadedException("overloaded");
    try (var log = new StarterLogCapture()) {
      for (var failure : List.of(refusal, new StoreTimeoutException("overloaded", refusal))) {
        var response =
            ProblemDetailFactory.unavailable(failure, HttpMethod.POST, new HttpHeaders());
        assertThat(response.getStatusCode().value()).isEqualTo(503);
        assertThat(response.getHeaders().getFirst(HttpHeaders.RETRY_AFTER)).isEqualTo("1");
      }
      assertThat(log.messages()).noneMatch(line -> line.contains("overloaded"));
    }
  }

  @Test
  void timeoutsAndOutagesAreNotLoggedOneByOne() {
    try (var log = new StarterLogCapture()) {
      for (int i = 0; i < 100; i++) {
        StoreException failure =
            i % 2 == 0
                ? new StoreTimeoutException("crowded")
                : new StoreUnavailableException("crowded");
        var unused = ProblemDetailFactory.unavailable(failure, HttpMethod.GET, new HttpHeaders());
      }
      assertThat(log.messages()).filteredOn(line -> line.contains("crowded")).hasSizeLessThan(3);
    }
  }

  @Test
  void longExceptionMessageIsTruncatedInLog() {
    try (var log = new StarterLogCapture()) {
      var failure = new OutcomeUnknownException("x".repeat(100_000), null);
      var unused = ProblemDetailFactory.unavailable(failure, HttpMethod.GET, new HttpHeaders());
      assertThat(log.messages()).anyMatch(line -> line.endsWith("x…") && line.length() < 1_100);
    }
  }

  @ParameterizedTest
  @MethodSource("clients")
  void problemDetailContainsRejectionCode(WebTestClient client) {
    assertThat(problem(client.post().uri("/cancel"), 404).getProperties())
        .containsEntry("code", "ORDER_NOT_FOUND");
  }

  @Controller
  static final class Pages {
    @RequestMapping("/page")
    String page() {
      return "order-" + new Shop().call("cancel").id();
    }
  }

  @ControllerAdvice
  static class ErrorPage {
    @ExceptionHandler(RejectedException.class)
    ResponseEntity<String> rejected() {
      return ResponseEntity.status(404).contentType(MediaType.TEXT_HTML).body("<p>Sorry</p>");
    }
  }

  @ControllerAdvice
  @org.springframework.core.annotation.Order(Ordered.HIGHEST_PRECEDENCE)
  static final class FirstErrorPage extends ErrorPage {}

  private static MediaType typeForBrowser(ErrorPage advice) {
    return MockMvcWebTestClient.bindToController(new Pages())
        .controllerAdvice(new ProblemResponses(), advice)
        .build()
        .get()
        .uri("/page")
        .header("Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8")
        .exchange()
        .expectStatus()
        .isNotFound()
        .expectBody()
        .returnResult()
        .getResponseHeaders()
        .getContentType();
  }

  @Test
  void browserGetsJsonUnlessTheApplicationsAdviceComesFirst() {
    assertThat(typeForBrowser(new ErrorPage())).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON);
    assertThat(typeForBrowser(new FirstErrorPage())).isEqualTo(MediaType.TEXT_HTML);
  }
}
