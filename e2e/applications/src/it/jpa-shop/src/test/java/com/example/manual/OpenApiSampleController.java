package com.example.manual;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.spring.SampleRecords;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.Position;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.models.media.IntegerSchema;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * A controller for the OpenAPI tests. It uses the engine's types in ways that the example
 * controller in docs/integrations/spring-boot.md does not cover.
 */
@RestController
class OpenApiSampleController {
  record Own(
      Money plain,
      @Schema(description = "Net") Money described,
      @Schema(type = "string") Money text,
      @Schema(implementation = String.class) Position position,
      ProductId converted,
      Map<String, Money> byName) {}

  /**
   * Returns a converter defined by the application. Converters are chained in reverse bean order,
   * so this converter, which has the highest precedence, runs after the starter's converter.
   */
  @Bean
  @Order(Ordered.HIGHEST_PRECEDENCE)
  static ModelConverter ownConverter() {
    return (type, context, chain) ->
        Json.mapper().constructType(type.getType()).hasRawClass(ProductId.class)
            ? new IntegerSchema().description("Own")
            : chain.next().resolve(type, context, chain);
  }

  @PostMapping("/own")
  @ApiResponse(responseCode = "404", description = "No such shelf")
  void own(@RequestBody Own own) {}

  @GetMapping("/search")
  OrderQuery search(
      @ParameterObject OrderQuery query,
      @RequestParam List<CouponId> coupons,
      @RequestParam(defaultValue = "500") Money least) {
    return query;
  }

  @PostMapping("/returns")
  CompletionStage<ResponseEntity<Outcome<List<ReturnedItem>>>> returns(
      @RequestBody List<ReturnedItem> items) {
    return CompletableFuture.completedStage(ResponseEntity.ok(Outcome.accepted(items)));
  }

  @GetMapping("/outcomes")
  List<Outcome<OrderId>> outcomes() {
    return List.of(Outcome.accepted(OrderId.of(7)), Outcome.rejected(new KeyReused("key")));
  }

  @GetMapping("/unusual")
  Page<SampleRecords.Unusual> unusual() throws Exception {
    var items = List.of(SampleRecords.sample(SampleRecords.Unusual.class, false));
    return new Page<>(items, Optional.empty()).map(SampleRecords.Unusual.class::cast);
  }

  @GetMapping("/products")
  ProductPage products() throws Exception {
    return (ProductPage) SampleRecords.sample(ProductPage.class, true);
  }

  @GetMapping("/balance-report")
  PeriodBalances balanceReport() throws Exception {
    return (PeriodBalances) SampleRecords.sample(PeriodBalances.class, true);
  }

  @GetMapping("/order-details")
  OrderDetails orderDetails(@RequestParam("whole") boolean whole) throws Exception {
    return (OrderDetails) SampleRecords.sample(OrderDetails.class, whole);
  }

  @GetMapping("/credit-note")
  CreditNote creditNote() throws Exception {
    return (CreditNote) SampleRecords.sample(CreditNote.class, true);
  }

  @GetMapping("/samples")
  Map<String, Object> samples(@RequestParam boolean whole) throws Exception {
    Map<String, Object> samples = new HashMap<>();
    for (Class<?> type : SampleRecords.recordsAndResults()) {
      samples.put(type.getName(), SampleRecords.sample(type, whole));
    }
    return samples;
  }
}
