package com.example.manual;

import static com.example.manual.OpenApiDocument.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.shop.ShopHttpClient;
import com.example.shop.ShopHttpClient.JsonResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.spring.SampleRecords;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.test.context.TestPropertySource;

/** Tests that real requests and responses match the OpenAPI document that springdoc publishes. */
@TestPropertySource(properties = "spring.config.name=manual")
abstract class OpenApiSuite {
  private static final String CHECKOUT = "post /users/{user}/orders";
  private static final String ORDERS = "get /users/{user}/orders";
  private static final String CANCEL = "post /orders/{order}/cancel";

  private final boolean is31;

  @Autowired private OrderingEngine engine;

  @Value("${local.server.port}")
  private int port;

  private ShopHttpClient http;
  private OpenApiDocument api;
  private String orders;
  private ProductOptionId mug;

  OpenApiSuite(boolean is31) {
    this.is31 = is31;
  }

  @BeforeEach
  void load() {
    http = new ShopHttpClient(port);
    api = new OpenApiDocument(parse(http.get("/v3/api-docs").response().body()), is31);
    assertThat(api.root().path("openapi").asText()).startsWith(is31 ? "3.1" : "3.0");
    NewUser rich = NewUser.named("Ada").openingBalance(Money.of(1_000));
    UserId ada = engine.users().register(rich).orElseThrow().id();
    orders = "/users/" + ada + "/orders";
    NewProduct mugs = NewProduct.named("Mug", Money.of(10), 20);
    mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
  }

  private String cart(long quantity) {
    return "[{\"optionId\": %s, \"quantity\": %d}]".formatted(mug, quantity);
  }

  private JsonResponse buy(long quantity) {
    return http.post(orders, "api-" + mug + "-" + quantity, cart(quantity));
  }

  private void assertDocumented(String operation, int status, JsonResponse result) {
    String body = result.response().body();
    assertThat(result.status()).as(body).isEqualTo(status);
    JsonNode content = api.operation(operation).requiredAt("/responses/" + status + "/content");
    String type = result.response().headers().firstValue("Content-Type").orElseThrow();
    JsonNode schema = content.required(status == 200 ? "*/*" : type).required("schema");
    assertThat(api.violations(schema, body)).as(body).isEmpty();
    assertThat(api.violations(schema, "{\"unknown\": 1}")).isNotEmpty();
  }

  private JsonNode body(String operation) {
    return api.operation(operation).requiredAt("/requestBody/content/application~1json/schema");
  }

  private JsonNode parameter(String operation, String name) {
    return api.operation(operation).required("parameters").findParents("in").stream()
        .filter(parameter -> parameter.path("name").asText().equals(name))
        .findFirst()
        .orElseThrow()
        .required("schema");
  }

  @Test
  void orderAndPageResponsesMatchSchema() {
    assertDocumented(CHECKOUT, 200, buy(1));
    assertDocumented(CHECKOUT, 200, buy(2));
    assertDocumented(ORDERS, 200, http.get(orders + "?page=n1"));
    assertDocumented(ORDERS, 200, http.get(orders));
    assertDocumented("get /unusual", 200, http.get("/unusual"));
  }

  @Test
  void balanceReportMatchesSchema() {
    assertDocumented("get /balance-report", 200, http.get("/balance-report"));
  }

  @Test
  void productPageMatchesSchema() {
    assertDocumented("get /products", 200, http.get("/products"));
    JsonNode schemas = api.root().requiredAt("/components/schemas");
    assertThat(schemas.at("/ProductPage/properties/matches/items/$ref").asText())
        .endsWith("/ProductMatch");
    assertThat(schemas.at("/ProductMatch/properties/product/$ref").asText()).endsWith("/Product");
    assertThat(api.operation("get /products").at("/responses/200").findPath("$ref").asText())
        .endsWith("/ProductPage");
  }

  @Test
  void orderDetailsMatchSchemaWithAndWithoutTaxAndSuccessor() {
    assertDocumented("get /order-details", 200, http.get("/order-details?whole=true"));
    assertDocumented("get /order-details", 200, http.get("/order-details?whole=false"));
    JsonNode properties = api.root().requiredAt("/components/schemas/OrderDetails/properties");
    assertThat(properties.at("/creditNotes/items/$ref").asText()).endsWith("/CreditNote");
    assertThat(properties.at("/tax/oneOf/0/$ref").asText()).endsWith("/TaxBreakdown");
    assertThat(properties.at("/metadata/additionalProperties/type").asText()).isEqualTo("string");
  }

  @Test
  void problemOfQuoteHasItsCode() {
    JsonResponse quote = http.post("/cart/quote", "", cart(21));
    assertDocumented("post /cart/quote", 200, quote);
    assertThat(quote.at("$.problems[*].code")).isEqualTo(List.of("OUT_OF_STOCK"));
    JsonNode problem = api.root().requiredAt("/components/schemas/Quote/properties/problems/items");
    assertThat(problem.path("properties").has("code")).isTrue();
  }

  @Test
  void lineOfCreditNoteHasItsAmount() {
    JsonResponse note = http.get("/credit-note");
    assertDocumented("get /credit-note", 200, note);
    assertThat(parse(note.response().body()).requiredAt("/lines/0").has("amount")).isTrue();
  }

  @Test
  void errorResponsesMatchSchema() {
    assertDocumented(CHECKOUT, 400, buy(0));
    assertDocumented(CHECKOUT, 404, http.post("/users/999999/orders", "api-nobody", cart(1)));
    assertDocumented(CHECKOUT, 413, http.post(orders, "api-huge", " ".repeat(1 << 20) + "[]"));
    assertDocumented(CHECKOUT, 422, buy(21));
    assertDocumented(ORDERS, 400, http.get(orders + "?page=2"));
    assertThat(api.operation(ORDERS).at("/responses/503/headers").has("Retry-After")).isTrue();
    assertThat(api.operation(ORDERS).get("responses").has("422")).isFalse();
    assertThat(api.operation("get /samples").get("responses").has("503")).isFalse();
  }

  @Test
  void outcomeResponsesMatchSchema() {
    String cancel = "/orders/" + buy(1).at("$.id") + "/cancel";
    assertDocumented(CANCEL, 200, http.post(cancel, "", ""));
    assertDocumented(CANCEL, 409, http.post(cancel, "", ""));
    assertDocumented("get /outcomes", 200, http.get("/outcomes"));
  }

  @Test
  void requestBodiesMatchSchema() {
    assertThat(api.violations(body(CHECKOUT), cart(1))).isEmpty();
    assertThat(api.violations(body(CHECKOUT), "[{\"quantity\": 1}]")).isNotEmpty();
    String returned = "[{\"optionId\": 7, \"quantity\": 2, \"restocked\": true}]";
    assertThat(api.violations(body("post /returns"), returned)).isEmpty();
    assertDocumented("post /returns", 200, http.post("/returns", "", returned));
  }

  @Test
  void parametersOfEngineTypesAreDocumentedAsScalars() {
    assertThat(parameter(ORDERS, "user").path("format").asText()).isEqualTo("int64");
    assertThat(parameter(ORDERS, "page").path("type").asText()).isEqualTo("string");
    assertThat(parameter(ORDERS, "page").path("default").asText()).isEqualTo("n20");
    assertThat(parameter("get /search", "userId").path("format").asText()).isEqualTo("int64");
    assertThat(parameter("get /search", "coupons").at("/items/type").asText()).isEqualTo("integer");
    assertThat(parameter("get /search", "least").path("default").toString()).isEqualTo("500");
    JsonResponse found = http.get("/search?states=CANCELLED&userId=7&coupons=1,2");
    assertDocumented("get /search", 200, found);
    assertThat(found.at("$.userId")).isEqualTo(7);
  }

  @Test
  void applicationAnnotationsAndConvertersTakePrecedence() {
    JsonNode own = api.root().requiredAt("/components/schemas/Own/properties");
    assertThat(own.at("/plain/description").asText()).contains("minor units");
    assertThat(own.at("/byName/additionalProperties/type").asText()).isEqualTo("integer");
    assertThat(own.at("/described/type").asText()).isEqualTo("integer");
    assertThat(own.at("/described/description").asText()).isEqualTo("Net");
    assertThat(own.at("/text/type").asText()).isEqualTo("string");
    assertThat(own.at("/position/type").asText()).isEqualTo("string");
    assertThat(own.at("/converted/description").asText()).isEqualTo("Own");
    assertThat(api.operation("post /own").at("/responses/404/description").asText())
        .isEqualTo("No such shelf");
  }

  @Test
  void everyResultMatchesSchemaWithAndWithoutOptionalValues() throws Exception {
    var all = new ObjectSchema();
    Map<String, Object> schemas = new HashMap<>();
    for (Class<?> type : SampleRecords.recordsAndResults()) {
      var resolved =
          ModelConverters.getInstance(is31).resolveAsResolvedSchema(new AnnotatedType(type));
      // Accept any JSON for Page, because the raw type has no item schema.
      all.addProperty(type.getName(), type == Page.class ? new Schema<>() : resolved.schema);
      schemas.putAll(resolved.referencedSchemas);
    }
    ObjectMapper mapper = is31 ? Json31.mapper() : Json.mapper();
    var components = Map.of("components", Map.of("schemas", schemas));
    var document = new OpenApiDocument(mapper.valueToTree(components), is31);
    for (boolean whole : new boolean[] {true, false}) {
      String json = http.get("/samples?whole=" + whole).response().body();
      assertThat(parse(json).size()).isEqualTo(all.getProperties().size()).isGreaterThan(80);
      assertThat(document.violations(mapper.valueToTree(all), json)).isEmpty();
      // An empty schema accepts any JSON, so compare the names too.
      JsonNode documented = mapper.valueToTree(all.getProperties());
      for (Map.Entry<String, JsonNode> sample : parse(json).properties()) {
        if (!sample.getKey().equals(Page.class.getName())) {
          assertThat(names(documented.get(sample.getKey()).path("properties")))
              .as(sample.getKey())
              .isEqualTo(names(sample.getValue()));
        }
      }
    }
  }

  private static List<String> names(JsonNode object) {
    return object.properties().stream().map(Map.Entry::getKey).sorted().toList();
  }
}
