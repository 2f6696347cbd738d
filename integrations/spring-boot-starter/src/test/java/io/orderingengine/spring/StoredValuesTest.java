package io.orderingengine.spring;

import static com.fasterxml.jackson.databind.PropertyNamingStrategies.KEBAB_CASE;
import static com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.jackson.EngineJackson2Module;
import io.orderingengine.jackson.EngineJackson3Module;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.ByteArrayInputStream;
import java.io.ObjectInputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Tests that JSON and session carts that commit f66e3b32 wrote still load. Never edit the data. */
final class StoredValuesTest {
  private static final String REFUND =
      """
      {"id":16,"orderId":9,"amount":300,"reference":"pi_1","createdAt":"2025-01-01T12:00:00Z",
      "toBalance":0,"deducted":0,"toReturn":300,"alreadyReturned":0}""";
  private static final String ORDER =
      """
      {"id":9,"userId":6,"issuedCouponId":null,"status":"CANCELLED","totalAmount":2000,
      "discountAmount":0,"paymentAmount":2000,"externalId":null,
      "expiresAt":"2025-01-01T12:30:00Z","version":4,"createdAt":"2025-01-01T12:00:00Z",
      "modifiedAt":"2025-01-01T12:00:00Z","items":[{"id":10,"optionId":3,"unitPrice":1000,
      "quantity":2,"discountShare":0,"refunded":0,"refundedAmount":0,"name":"Acme Mug, standard",
      "charge":0,"shipped":0,"toShip":0}],"payment":{"id":11,"status":"REFUNDED","amount":2000,
      "paidAt":"2025-01-01T12:00:00Z","reference":"pi_1"},"shippedAt":null,"feeAmount":0,
      "balanceAmount":0,"otherRefunds":300,"toPay":0,"toReturn":1700,"state":"CANCELLED",
      "refundedAmount":300,"heldFromBalance":0,"heldFromProviders":0}""";

  /** Written by the starter's modules. */
  private static final String NOT_PAYABLE =
      """
      {"orderId":9,"status":"CANCELLED","toReturn":2000}""";

  private static final String NOT_PAYABLE_WITH_CODE =
      """
      {"orderId":9,"status":"CANCELLED","toReturn":2000,"code":"NOT_PAYABLE",
      "message":"Order 9 is CANCELLED and cannot be paid. The 2000 that was paid must go back to the payer."}""";
  private static final String CART_ITEMS =
      """
      [{"optionId":3,"quantity":2}]""";

  /** The cart that {@link #serializedCartLoads} builds, with an {@code expectedTotal} of 2,500. */
  private static final String CART =
      """
      rO0ABXNyACBpby5vcmRlcmluZ2VuZ2luZS5vcmRlci5DaGVja291dAAAAAAAAAABAgABTAAGZmllbGRzdAApTGlv
      L29yZGVyaW5nZW5naW5lL29yZGVyL0NoZWNrb3V0JEZpZWxkczt4cHNyACdpby5vcmRlcmluZ2VuZ2luZS5vcmRl
      ci5DaGVja291dCRGaWVsZHMAAAAAAAAAAQIAFVoAEXJlcGxhY2VzUGFpZE9yZGVyTAAMYWRkZWRDaGFyZ2VzdAAP
      TGphdmEvdXRpbC9TZXQ7TAAHY2hhcmdlc3QAD0xqYXZhL3V0aWwvTWFwO0wAD2NsYWltZWRDb3Vwb25JZHQAI0xp
      by9vcmRlcmluZ2VuZ2luZS9jb3Vwb24vQ291cG9uSWQ7TAAIZGlzY291bnR0AB9MaW8vb3JkZXJpbmdlbmdpbmUv
      dmFsdWUvTW9uZXk7TAAJZGlzY291bnRzcQB+AAVMAA1kcm9wcGVkQ2hhcmdldAArTGlvL29yZGVyaW5nZW5naW5l
      L2NhdGFsb2cvUHJvZHVjdE9wdGlvbklkO0wAD2V4cGVjdGVkUGF5bWVudHEAfgAHTAANZXhwZWN0ZWRUb3RhbHEA
      fgAHTAAKZXh0ZXJuYWxJZHQAEkxqYXZhL2xhbmcvU3RyaW5nO0wAA2ZlZXEAfgAHTAALZnJvbUJhbGFuY2VxAH4A
      B0wADmlzc3VlZENvdXBvbklkdAApTGlvL29yZGVyaW5nZW5naW5lL2NvdXBvbi9Jc3N1ZWRDb3Vwb25JZDtMAAVp
      dGVtc3QAEExqYXZhL3V0aWwvTGlzdDtMAAhtZXRhZGF0YXEAfgAFTAAJcGF5V2l0aGludAAUTGphdmEvdGltZS9E
      dXJhdGlvbjtMAA9yZXBsYWNlZE9yZGVySWR0ACFMaW8vb3JkZXJpbmdlbmdpbmUvb3JkZXIvT3JkZXJJZDtMAA9y
      ZXBsYWNlZE93bmVySWR0AB9MaW8vb3JkZXJpbmdlbmdpbmUvdXNlci9Vc2VySWQ7TAAIdGF4UmF0ZXN0ACJMaW8v
      b3JkZXJpbmdlbmdpbmUvb3JkZXIvVGF4UmF0ZXM7TAAKdW5pdFByaWNlc3EAfgAFTAAGdXNlcklkcQB+AA54cABz
      cgARamF2YS51dGlsLkhhc2hTZXS6RIWVlri3NAMAAHhwdwwAAAAQP0AAAAAAAAFzcgApaW8ub3JkZXJpbmdlbmdp
      bmUuY2F0YWxvZy5Qcm9kdWN0T3B0aW9uSWQAAAAAAAAAAAIAAUoABXZhbHVleHAAAAAAAAAAB3hzcgARamF2YS51
      dGlsLkNvbGxTZXJXjqu2OhuoEQMAAUkAA3RhZ3hwAAAAA3cEAAAAAnEAfgAUc3IAHWlvLm9yZGVyaW5nZW5naW5l
      LnZhbHVlLk1vbmV5AAAAAAAAAAACAAFKAAZhbW91bnR4cAAAAAAAAAAoeHNyACFpby5vcmRlcmluZ2VuZ2luZS5j
      b3Vwb24uQ291cG9uSWQAAAAAAAAAAAIAAUoABXZhbHVleHAAAAAAAAAAA3NxAH4AFwAAAAAAAAAAc3EAfgAVAAAA
      A3cEAAAAAnEAfgAUc3EAfgAXAAAAAAAAAGR4cHNxAH4AFwAAAAAAAAq0c3EAfgAXAAAAAAAACcRwc3EAfgAXAAAA
      AAAAASxwcHNxAH4AFQAAAAF3BAAAAAJzcgAkaW8ub3JkZXJpbmdlbmdpbmUub3JkZXIuQ2hlY2tvdXRJdGVtAAAA
      AAAAAAACAAJKAAhxdWFudGl0eUwACG9wdGlvbklkcQB+AAh4cAAAAAAAAAACcQB+ABRzcQB+ACIAAAAAAAAAAXNx
      AH4AEwAAAAAAAAAIeHNyACVqYXZhLnV0aWwuQ29sbGVjdGlvbnMkVW5tb2RpZmlhYmxlTWFw8aWo/nT1B0ICAAFM
      AAFtcQB+AAV4cHNyABFqYXZhLnV0aWwuVHJlZU1hcAzB9j4tJWrmAwABTAAKY29tcGFyYXRvcnQAFkxqYXZhL3V0
      aWwvQ29tcGFyYXRvcjt4cHB3BAAAAAF0AAdhZGRyZXNzdAAMMjEgTWlsbCBSb2FkeHNyAA1qYXZhLnRpbWUuU2Vy
      lV2EuhsiSLIMAAB4cHcNAQAAAAAAAAEsAAAAAHhwcHBzcQB+ABUAAAADdwQAAAACcQB+ACVzcQB+ABcAAAAAAAAB
      9HhzcgAdaW8ub3JkZXJpbmdlbmdpbmUudXNlci5Vc2VySWQAAAAAAAAAAAIAAUoABXZhbHVleHAAAAAAAAAAAQ==""";

  /** A mapper that rejects unknown properties. */
  interface Reader {
    <T> T read(String json, Class<T> type) throws Exception;
  }

  private static ObjectMapper jackson2(Module module) {
    return new ObjectMapper().registerModules(module, new JavaTimeModule());
  }

  private static JsonMapper.Builder jackson3(JacksonModule module) {
    return JsonMapper.builder()
        .addModule(module)
        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
  }

  static Stream<Named<Reader>> readers() {
    return Stream.of(
        Named.of("Jackson 2", jackson2(new EngineJackson2Module())::readValue),
        Named.of("Jackson 3", jackson3(new EngineJackson3Module()).build()::readValue));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void jsonWithToReturnLoads(Reader mapper) throws Exception {
    Order order = mapper.read(ORDER, Order.class);
    assertThat(order.status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(order.paymentAmount()).isEqualTo(Money.of(2_000));
    assertThat(order.otherRefunds()).isEqualTo(Money.of(300));
    assertThat(order.toPay()).isEqualTo(Money.ZERO);
    Refund refund = mapper.read(REFUND, Refund.class);
    assertThat(refund.amount()).isEqualTo(Money.of(300));
    assertThat(refund.alreadyReturned()).isEqualTo(Money.ZERO);
    assertThat(mapper.read(NOT_PAYABLE, NotPayable.class))
        .isEqualTo(new NotPayable(OrderId.of(9), OrderStatus.CANCELLED));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void rejectionWithToReturnAndCodeLoads(Reader mapper) throws Exception {
    assertThat(mapper.read(NOT_PAYABLE_WITH_CODE, NotPayable.class))
        .isEqualTo(new NotPayable(OrderId.of(9), OrderStatus.CANCELLED));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void otherUnknownPropertiesAreStillRejected(Reader mapper) {
    assertThatThrownBy(() -> mapper.read(ORDER.replace("toReturn", "toKeep"), Order.class))
        .hasMessageContainingAll("Unrecognized", "toKeep");
  }

  @Test
  void toReturnIsSkippedInSnakeCaseAndKebabCase() throws Exception {
    Order order = jackson2(new EngineJackson2Module()).readValue(ORDER, Order.class);
    var two = Map.of("_", SNAKE_CASE, "-", KEBAB_CASE);
    var three =
        Map.of("_", PropertyNamingStrategies.SNAKE_CASE, "-", PropertyNamingStrategies.KEBAB_CASE);
    for (String separator : two.keySet()) {
      String json =
          Pattern.compile("(?<=[a-z])[A-Z]")
              .matcher(ORDER)
              .replaceAll(letter -> separator + letter.group().toLowerCase(Locale.ROOT));
      ObjectMapper mapper2 =
          jackson2(new EngineJackson2Module()).setPropertyNamingStrategy(two.get(separator));
      JsonMapper mapper3 =
          jackson3(new EngineJackson3Module()).propertyNamingStrategy(three.get(separator)).build();
      assertThat(mapper2.readValue(json, Order.class)).isEqualTo(order);
      assertThat(mapper3.readValue(json, Order.class)).isEqualTo(order);
    }
  }

  @JsonIgnoreProperties(value = "payment", allowSetters = true)
  private interface WithoutPayment {}

  @Test
  void applicationKeepsItsOwnMixInForOrders() throws Exception {
    ObjectMapper mapper =
        new ObjectMapper()
            .addMixIn(Order.class, WithoutPayment.class)
            .registerModules(new EngineJackson2Module(), new JavaTimeModule());
    assertThat(mapper.writeValueAsString(mapper.readValue(ORDER, Order.class)))
        .contains("paymentAmount")
        .doesNotContain("pi_1", "toReturn");
    JsonMapper three =
        jackson3(new EngineJackson3Module()).addMixIn(Order.class, WithoutPayment.class).build();
    assertThat(three.writeValueAsString(three.readValue(ORDER, Order.class)))
        .contains("paymentAmount")
        .doesNotContain("pi_1");
  }

  /** JSON can hold a cart's items, but never a {@link Checkout}. */
  @ParameterizedTest
  @MethodSource("readers")
  void cartItemsLoad(Reader mapper) throws Exception {
    assertThat(mapper.read(CART_ITEMS, CheckoutItem[].class))
        .containsExactly(new CheckoutItem(ProductOptionId.of(3), 2));
  }

  @Test
  void serializedCartLoads() throws Exception {
    ProductOptionId mug = ProductOptionId.of(7);
    Checkout cart =
        Checkout.by(UserId.of(1))
            .item(mug, 2)
            .itemAtPrice(ProductOptionId.of(8), 1, Money.of(500))
            .addCharge(mug, Money.of(40))
            .addDiscount(mug, Money.of(100))
            .addFee(Money.of(300))
            .claimCoupon(CouponId.of(3))
            .metadata("address", "21 Mill Road")
            .payWithin(Duration.ofMinutes(5))
            .expectPayment(Money.of(2_740));
    byte[] session = Base64.getMimeDecoder().decode(CART);
    try (var in = new ObjectInputStream(new ByteArrayInputStream(session))) {
      assertThat(in.readObject()).isEqualTo(cart);
    }
  }
}
