package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jackson.EngineJackson2Module;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the JSON format with Jackson mappers that Spring has not configured, as in a client or a
 * message consumer.
 */
final class JacksonModulesTest {
  private static final Map<Object, String> JSON =
      Map.of(
          UserId.of(7),
          "7",
          ProductId.of(7),
          "7",
          ProductOptionId.of(7),
          "7",
          CouponId.of(7),
          "7",
          IssuedCouponId.of(7),
          "7",
          OrderId.of(7),
          "7",
          Money.of(-7),
          "-7",
          PageRequest.newestFirst(7),
          "\"n7\"",
          new CheckoutItem(ProductOptionId.of(7), 2),
          "{\"optionId\":7,\"quantity\":2}");

  /** A common interface for Jackson 2 and Jackson 3 mappers. */
  private interface Mapper {
    String write(Object value) throws Exception;

    Object read(String json, Class<?> type) throws Exception;
  }

  private static Mapper jackson2(ObjectMapper mapper) {
    return new Mapper() {
      @Override
      public String write(Object value) throws Exception {
        return mapper.writeValueAsString(value);
      }

      @Override
      public Object read(String json, Class<?> type) throws Exception {
        return mapper.readValue(json, type);
      }
    };
  }

  private static Mapper jackson3(JsonMapper mapper) {
    return new Mapper() {
      @Override
      public String write(Object value) {
        return mapper.writeValueAsString(value);
      }

      @Override
      public Object read(String json, Class<?> type) {
        return mapper.readValue(json, type);
      }
    };
  }

  private static final List<Mapper> WITH_FOUND_MODULES =
      List.of(
          jackson2(new ObjectMapper().findAndRegisterModules()),
          jackson3(JsonMapper.builder().findAndAddModules().build()));

  @Test
  void idsAndMoneyAreSerializedAsScalars() throws Exception {
    for (Mapper mapper : WITH_FOUND_MODULES) {
      for (Map.Entry<Object, String> each : JSON.entrySet()) {
        assertThat(mapper.write(each.getKey())).isEqualTo(each.getValue());
        assertThat(mapper.read(each.getValue(), each.getKey().getClass())).isEqualTo(each.getKey());
      }
    }
  }

  @Test
  void ordersRefundsAndPaymentsSurviveRoundTrip() throws Exception {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build()) {
      NewUser ada = NewUser.named("Ada").openingBalance(Money.of(500));
      NewProduct mugs = NewProduct.named("Mug", Money.of(4_000), 5);
      ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
      Checkout cart =
          Checkout.by(engine.users().register(ada).orElseThrow().id())
              .item(mug, 2)
              .addCharge(mug, Money.of(640))
              .addFee(Money.of(300))
              .fromBalance(Money.of(500));
      Order placed = engine.orders().place(cart).orElseThrow();
      PaymentEvent received = PaymentEvent.received("card", placed.toPay());
      Order paid = engine.payments().record(placed.id(), received).orElseThrow();
      Refund refund = engine.orders().refundGoodwill(paid.id(), Money.of(300)).orElseThrow();
      PendingRefund pending = engine.payments().pendingRefunds(paid.id()).get(0);
      RecordedPaymentEvent recorded = engine.payments().history(paid.id()).get(0);
      Map<OrderId, OrderAccount> accounts = engine.orders().accounts(List.of(paid.id()));
      for (Mapper mapper : WITH_FOUND_MODULES) {
        assertThat(mapper.write(paid))
            .contains("\"feeAmount\":300", "\"balanceAmount\":500", "\"charge\":640");
        assertThat(mapper.write(pending)).contains("\"reason\":\"REFUND\"", "\"amount\":300");
        assertThat(mapper.write(refund)).contains("\"deducted\":0", "\"amount\":300");
        assertThat(mapper.write(accounts))
            .startsWith("{\"" + paid.id().value() + "\":{")
            .contains("\"sales\":8940", "\"revenue\":8640", "\"writtenOff\":0");
        for (Object value : List.of(paid, refund, pending, recorded, accounts.get(paid.id()))) {
          assertThat(mapper.read(mapper.write(value), value.getClass())).isEqualTo(value);
        }
      }
    }
  }

  @Test
  void jsonIsReadableEvenIfWrittenWithoutModule() throws Exception {
    List<Mapper> plain = List.of(jackson2(new ObjectMapper()), jackson3(new JsonMapper()));
    for (Mapper mapper : WITH_FOUND_MODULES) {
      for (Mapper writer : plain) {
        for (Object value : JSON.keySet()) {
          assertThat(mapper.read(writer.write(value), value.getClass())).isEqualTo(value);
        }
      }
    }
  }

  record OwnItem(long quantity) {}

  @Test
  void onlyTheEnginesTypesRefuseFractions() throws Exception {
    for (Mapper mapper : WITH_FOUND_MODULES) {
      assertThatThrownBy(() -> mapper.read("{\"optionId\":7,\"quantity\":2.9}", CheckoutItem.class))
          .hasMessageContaining("quantity must be a whole number");
      assertThatThrownBy(() -> mapper.read("{\"amount\":19.99}", Money.class))
          .hasMessageContaining("amount must be a whole number");
      assertThat(mapper.read("{\"quantity\":2.9}", OwnItem.class)).isEqualTo(new OwnItem(2));
    }
  }

  @Test
  void jackson2CannotReadMoneyWithoutModule() throws Exception {
    String json = new ObjectMapper().writeValueAsString(Money.of(7));
    assertThatThrownBy(() -> new ObjectMapper().readValue(json, Money.class))
        .isInstanceOf(UnrecognizedPropertyException.class);
    ObjectMapper mapper = new ObjectMapper().registerModule(new EngineJackson2Module());
    assertThat(mapper.readValue(json, Money.class)).isEqualTo(Money.of(7));
  }

  @Test
  void jsonFromEarlierVersionsIsReadable() throws Exception {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build()) {
      NewProduct mugs = NewProduct.named("Mug", Money.of(3_000), 1);
      ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
      UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
      OrderId id = engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow().id();
      engine.payments().record(id, PaymentEvent.received("card", Money.of(3_000))).orElseThrow();
      Refund refund = engine.orders().refundGoodwill(id, Money.of(300)).orElseThrow();
      Map<String, Object> values =
          Map.of(
              "refundedAmount", engine.orders().find(id).orElseThrow(),
              "alreadyReturned", refund,
              "awaitsTransfer", engine.payments().pendingRefunds(id).get(0),
              "isManual", engine.payments().history(id).get(0));
      for (Mapper mapper : WITH_FOUND_MODULES) {
        for (Map.Entry<String, Object> each : values.entrySet()) {
          String json = mapper.write(each.getValue());
          String older = json.replaceFirst(",\"" + each.getKey() + "\":[^{}]+}$", "}");
          assertThat(older).isNotEqualTo(json);
          assertThat(mapper.read(older, each.getValue().getClass())).isEqualTo(each.getValue());
        }
      }
    }
  }

  @Test
  void missingShippingPropertiesOfOrderItemDefaultToZero() throws Exception {
    String older =
        """
        {"id":1,"optionId":7,"unitPrice":300,"quantity":2,"discountShare":0,"refunded":0,
         "refundedAmount":0,"name":"Mug","charge":0}""";
    Money zero = Money.ZERO;
    var item =
        new OrderItem(1, ProductOptionId.of(7), Money.of(300), 2, zero, 0, zero, "Mug", zero, 0, 0);
    for (Mapper mapper : WITH_FOUND_MODULES) {
      assertThat(mapper.read(older, OrderItem.class)).isEqualTo(item);
    }
  }

  @Test
  void returnedItemAndShipmentAreReadableWithoutOptionalProperties() throws Exception {
    ProductOptionId mug = ProductOptionId.of(7);
    Map<String, Object> values =
        Map.of(
            "{\"optionId\":7,\"quantity\":2,\"restocked\":true}",
            ReturnedItem.toStock(mug, 2),
            "{\"optionId\":7,\"quantity\":2,\"restocked\":true,\"origin\":\"NEVER_SHIPPED\"}",
            ReturnedItem.toStock(mug, 2).neverShipped(),
            "{\"items\":[{\"optionId\":7,\"quantity\":2}]}",
            NewShipment.of(mug, 2));
    for (Mapper mapper : WITH_FOUND_MODULES) {
      for (Map.Entry<String, Object> each : values.entrySet()) {
        assertThat(mapper.read(each.getKey(), each.getValue().getClass()))
            .isEqualTo(each.getValue());
      }
    }
  }
}
