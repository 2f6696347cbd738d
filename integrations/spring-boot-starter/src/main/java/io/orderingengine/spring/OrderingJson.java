package io.orderingengine.spring;

import static com.fasterxml.jackson.annotation.JsonCreator.Mode.DELEGATING;
import static com.fasterxml.jackson.annotation.JsonCreator.Mode.PROPERTIES;
import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Jackson mix-ins that define the JSON format of the engine's types: ids and money are numbers, and a page request is a string token. Jackson 2 and Jackson 3 read the same annotations. Jackson uses only the signatures of the mix-ins' methods and constructors, never their bodies.
 * 
 * <p>The constructors also accept the JSON that a mapper without these mix-ins writes, such as {@code {"value": 7}}.
 */
@SuppressWarnings("unused")
final class OrderingJson {
  /** Maps each class to its mix-in. */
  static final Map<Class<?>, Class<?>> ANNOTATIONS =
      Map.ofEntries(
          entry(UserId.class, Id.class),
          entry(ProductId.class, Id.class),
          entry(ProductOptionId.class, Id.class),
          entry(CouponId.class, Id.class),
          entry(IssuedCouponId.class, Id.class),
          entry(OrderId.class, Id.class),
          entry(Money.class, Amount.class),
          entry(PageRequest.class, Token.class),
          entry(AuditReport.class, Derived.class),
          entry(DelayedEvents.class, Derived.class),
          entry(OrderItem.class, Item.class),
          entry(RecordedPaymentEvent.class, Recorded.class));

  private OrderingJson() {}

  /**
   * Returns {@code Long} or {@code String} if the type is serialized as a JSON scalar, otherwise null.
   */
  static @Nullable Class<?> scalar(Class<?> type) {
    Class<?> mixIn = ANNOTATIONS.get(type);
    if (mixIn == Id.class || mixIn == Amount.class) {
      return Long.class;
    }
    return mixIn == Token.class ? String.class : null;
  }

  private abstract static class Id {
    @JsonCreator(mode = PROPERTIES)
    Id(@JsonProperty("value") long value) {}

    @JsonValue
    abstract long value();

    @JsonCreator(mode = DELEGATING)
    static Object of(long value) {
      return value;
    }

    @JsonCreator(mode = DELEGATING)
    static Object of(String value) {
      return value;
    }
  }

  @JsonIgnoreProperties({"positive", "negative"})
  private abstract static class Amount {
    @JsonCreator(mode = PROPERTIES)
    Amount(@JsonProperty("amount") long amount) {}

    @JsonValue
    abstract long amount();

    @JsonCreator(mode = DELEGATING)
    static Object of(long amount) {
      return amount;
    }

    @JsonCreator(mode = DELEGATING)
    static Object of(String amount) {
      return amount;
    }
  }

  /**
   * A mix-in for derived properties, which are serialized but ignored on deserialization.
   */
  @JsonIgnoreProperties(
      value = {"clean", "setAside"},
      allowGetters = true)
  private abstract static class Derived {}

  /**
   * Defaults {@code isManual} to false. JSON from earlier engine versions lacks this property, and Jackson 3 rejects a missing primitive.
   */
  private abstract static class Recorded {
    Recorded(
        PaymentEvent event,
        Instant recordedAt,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean isManual) {}
  }

  /**
   * Defaults {@code shipped} and {@code toShip} to zero, because JSON from earlier engine versions lacks both properties.
   */
  private abstract static class Item {
    Item(
        long id,
        ProductOptionId optionId,
        Money unitPrice,
        long quantity,
        Money discountShare,
        long refunded,
        Money refundedAmount,
        String name,
        Money charge,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long shipped,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long toShip) {}
  }

  private abstract static class Token {
    @JsonCreator(mode = PROPERTIES)
    Token(
        @JsonProperty("size") int size,
        @JsonProperty("newestFirst") boolean newestFirst,
        @JsonProperty("after") Position after,
        @JsonProperty("runningTotal") Money runningTotal) {}

    @JsonValue
    abstract String token();

    @JsonCreator(mode = DELEGATING)
    static Object of(String token) {
      return token;
    }
  }
}
