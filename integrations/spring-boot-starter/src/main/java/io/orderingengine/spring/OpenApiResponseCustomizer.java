package io.orderingengine.spring;

import static org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE;

import io.orderingengine.order.CheckoutItem;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.method.HandlerMethod;

/**
 * Adds the engine's error responses to the OpenAPI operation of each controller method that takes
 * or returns an engine type. Also documents a returned {@code Outcome<T>} as {@code T}.
 * Thread-safe.
 */
final class OpenApiResponseCustomizer
    implements GlobalOperationCustomizer, GlobalOpenApiCustomizer {
  private static final String PROBLEM = "OrderingProblem";
  private static final String PROBLEM_REF = "#/components/schemas/" + PROBLEM;

  /**
   * Whether the application uses Spring MVC. On WebFlux, the starter neither unwraps outcomes nor
   * limits the cart size.
   */
  private final boolean isMvc;

  OpenApiResponseCustomizer(boolean isMvc) {
    this.isMvc = isMvc;
  }

  @Override
  public Operation customize(Operation operation, HandlerMethod method) {
    List<MethodParameter> parameters = List.of(method.getMethodParameters());
    if (operation.getResponses() != null
        && AnnotatedElementUtils.hasAnnotation(method.getBeanType(), Controller.class)
        && (contain(parameters, OpenApiModelConverter::isEngineType)
            || contain(List.of(method.getReturnType()), OpenApiModelConverter::isEngineType))) {
      if (isMvc) {
        mediaTypes(operation).forEach(OpenApiResponseCustomizer::unwrapOutcome);
      }
      addProblems(operation.getResponses(), method);
    }
    return operation;
  }

  private static boolean contain(List<MethodParameter> parameters, Predicate<Class<?>> predicate) {
    return parameters.stream()
        .anyMatch(
            each -> NestedTypeSearch.anyMatch(ResolvableType.forMethodParameter(each), predicate));
  }

  private static void unwrapOutcome(MediaType media) {
    Schema<?> value = OpenApiModelConverter.outcomeValue(media.getSchema());
    if (value != null) {
      media.setSchema(value);
    }
  }

  private void addProblems(ApiResponses responses, HandlerMethod method) {
    add(responses, "400", "An argument is invalid.");
    if (!isQuery(method)) {
      add(responses, "404", "Not found, or owned by another user.");
      add(responses, "409", "The current state does not allow the command.");
      add(responses, "422", "Not enough stock, coupons or money.");
    }
    if (isMvc && contain(List.of(method.getMethodParameters()), CheckoutItem.class::equals)) {
      add(responses, "413", "The cart is too large.");
    }
    if (!responses.containsKey("503")) {
      Header seconds = new Header().schema(new IntegerSchema()).description("Set for TRY_AGAIN.");
      add(responses, "503", "The database is busy or down.")
          .addHeaderObject(HttpHeaders.RETRY_AFTER, seconds);
    }
  }

  private static boolean isQuery(HandlerMethod method) {
    RequestMapping mapping = method.getMethodAnnotation(RequestMapping.class);
    return mapping != null
        && Arrays.equals(mapping.method(), new RequestMethod[] {RequestMethod.GET});
  }

  /**
   * Adds a problem detail response for a status. Keeps any description and content that the
   * application has documented for that status.
   */
  private static ApiResponse add(ApiResponses responses, String status, String description) {
    ApiResponse response =
        responses.computeIfAbsent(status, any -> new ApiResponse().description(description));
    if (response.get$ref() == null) {
      Content content = new Content();
      content.put(
          APPLICATION_PROBLEM_JSON_VALUE, new MediaType().schema(new Schema<>().$ref(PROBLEM_REF)));
      if (response.getContent() != null) {
        content.putAll(response.getContent());
      }
      response.setContent(content);
    }
    return response;
  }

  @Override
  public void customise(OpenAPI api) {
    boolean isUsed =
        api.getPaths() != null
            && api.getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream())
                .flatMap(OpenApiResponseCustomizer::mediaTypes)
                .map(MediaType::getSchema)
                .anyMatch(schema -> schema != null && PROBLEM_REF.equals(schema.get$ref()));
    if (isUsed && !isDefined(api)) {
      api.schema(PROBLEM, problem());
    }
  }

  private static boolean isDefined(OpenAPI api) {
    return api.getComponents() != null
        && api.getComponents().getSchemas() != null
        && api.getComponents().getSchemas().containsKey(PROBLEM);
  }

  private static Stream<MediaType> mediaTypes(Operation operation) {
    return Stream.ofNullable(operation.getResponses())
        .flatMap(responses -> responses.values().stream())
        .flatMap(response -> Stream.ofNullable(response.getContent()))
        .flatMap(content -> content.values().stream());
  }

  private static Schema<?> problem() {
    Schema<?> problem = new ObjectSchema().description("A problem detail (RFC 9457).");
    problem.addProperty("type", new StringSchema().format("uri"));
    problem.addProperty("title", new StringSchema());
    problem.addProperty("status", new IntegerSchema());
    problem.addProperty("detail", new StringSchema());
    problem.addProperty("instance", new StringSchema().format("uri-reference"));
    problem.addProperty("code", new StringSchema().description("A code such as OUT_OF_STOCK."));
    problem.addProperty("field", new StringSchema().description("The invalid argument."));
    problem.addProperty("facts", OpenApiModelConverter.rejection());
    problem.setRequired(List.of("type", "status", "detail", "code"));
    return problem;
  }
}
