package io.orderingengine.jackson.internal;

import static com.fasterxml.jackson.annotation.JsonCreator.Mode.DELEGATING;
import static com.fasterxml.jackson.annotation.JsonCreator.Mode.PROPERTIES;
import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;
import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import io.orderingengine.audit.AuditReport;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.event.DelayedEvents;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.Edit;
import io.orderingengine.order.Exchange;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderCoupon;
import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.Shipment;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.BalanceTotals;
import io.orderingengine.report.Charges;
import io.orderingengine.report.JournalLine;
import io.orderingengine.report.PeriodBalances;
import io.orderingengine.report.ProductSales;
import io.orderingengine.report.SalesFigures;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import io.orderingengine.value.Rejection;
import java.beans.ConstructorProperties;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Jackson mix-ins that define the JSON format of the engine's types: ids and money are numbers, and
 * a page request is a string token. Jackson 2 and Jackson 3 read the same annotations. Jackson uses
 * only the signatures of the mix-ins' methods and constructors, never their bodies.
 *
 * <p>The constructors also accept the JSON that a mapper without these mix-ins writes, such as
 * {@code {"value": 7}}.
 *
 * <p>A derived property is {@code READ_ONLY}: it is written, and ignored on reading. It has no
 * explicit name, because a naming strategy renames neither explicit nor ignored names.
 */
@SuppressWarnings("unused")
public final class JacksonMixIns {
  /** Maps each class to its mix-in. */
  public static final Map<Class<?>, Class<?>> MIX_INS =
      Map.ofEntries(
          entry(UserId.class, IdMixIn.class),
          entry(ProductId.class, IdMixIn.class),
          entry(ProductOptionId.class, IdMixIn.class),
          entry(CouponId.class, IdMixIn.class),
          entry(IssuedCouponId.class, IdMixIn.class),
          entry(OrderId.class, IdMixIn.class),
          entry(Money.class, MoneyMixIn.class),
          entry(PageRequest.class, PageRequestMixIn.class),
          entry(AuditReport.class, AuditReportMixIn.class),
          entry(DelayedEvents.class, DelayedEventsMixIn.class),
          entry(ProductPage.class, ProductPageMixIn.class),
          entry(ProductMatch.class, ProductMatchMixIn.class),
          entry(Edit.class, EditMixIn.class),
          entry(OrderDetails.class, OrderDetailsMixIn.class),
          entry(TaxTotals.class, TaxTotalsMixIn.class),
          entry(SalesFigures.class, SalesFiguresMixIn.class),
          entry(ProductSales.class, ProductSalesMixIn.class),
          entry(PeriodBalances.class, PeriodBalancesMixIn.class),
          entry(BalanceTotals.class, BalanceTotalsMixIn.class),
          entry(JournalLine.class, JournalLineMixIn.class),
          entry(OrderItem.class, OrderItemMixIn.class),
          entry(PendingRefund.class, PendingRefundMixIn.class),
          entry(RecordedPaymentEvent.class, RecordedPaymentEventMixIn.class),
          entry(Rejection.class, RejectionMixIn.class),
          entry(Order.class, OrderMixIn.class),
          entry(OrderLine.class, OrderLineMixIn.class),
          entry(OrderAccount.class, OrderAccountMixIn.class),
          entry(Charges.class, ChargesMixIn.class),
          entry(Totals.class, TotalsMixIn.class),
          entry(Amounts.class, AmountsMixIn.class));

  private JacksonMixIns() {}

  /** Returns the mix-ins' methods that add a property to the type's components and getters. */
  public static List<Method> addedProperties(Class<?> type) {
    return MIX_INS.entrySet().stream()
        .filter(mixIn -> mixIn.getKey().isAssignableFrom(type))
        .flatMap(mixIn -> Stream.of(mixIn.getValue().getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(JsonProperty.class))
        .filter(method -> !method.getName().matches("is[A-Z].*"))
        .sorted(Comparator.comparing(Method::getName))
        .toList();
  }

  /**
   * Returns {@code Long} or {@code String} if the type is serialized as a JSON scalar, otherwise
   * null.
   */
  public static @Nullable Class<?> scalar(Class<?> type) {
    Class<?> mixIn = MIX_INS.get(type);
    if (mixIn == IdMixIn.class || mixIn == MoneyMixIn.class) {
      return Long.class;
    }
    return mixIn == PageRequestMixIn.class ? String.class : null;
  }

  private abstract static class IdMixIn {
    @JsonCreator(mode = PROPERTIES)
    IdMixIn(@JsonProperty("value") long value) {}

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
  private abstract static class MoneyMixIn {
    @JsonCreator(mode = PROPERTIES)
    MoneyMixIn(
        @JsonProperty(value = "amount", required = true) @JsonSetter(nulls = Nulls.FAIL)
            long amount) {}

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

  @JsonIgnoreProperties(
      value = {"code", "message"},
      allowGetters = true)
  private interface RejectionMixIn {
    @JsonProperty("code")
    String code();

    @JsonProperty("message")
    String message();
  }

  @JsonIgnoreProperties(value = "clean", allowGetters = true)
  private abstract static class AuditReportMixIn {
    @JsonProperty(access = READ_ONLY)
    abstract boolean isClean();
  }

  @JsonIgnoreProperties(value = "setAside", allowGetters = true)
  private abstract static class DelayedEventsMixIn {
    @JsonProperty(access = READ_ONLY)
    abstract boolean isSetAside();
  }

  /**
   * Defaults {@code isManual} to false. JSON from earlier engine versions lacks this property, and
   * Jackson 3 rejects a missing primitive.
   */
  private abstract static class RecordedPaymentEventMixIn {
    RecordedPaymentEventMixIn(
        PaymentEvent event,
        Instant recordedAt,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean isManual) {}
  }

  /** Defaults {@code awaitsTransfer} to false, because JSON from earlier versions lacks it. */
  private abstract static class PendingRefundMixIn {
    PendingRefundMixIn(
        long id,
        OrderId orderId,
        String paymentId,
        Money amount,
        RepaymentReason reason,
        Instant createdAt,
        PendingRefund.Status status,
        @Nullable String lastError,
        @JsonSetter(nulls = Nulls.AS_EMPTY) boolean awaitsTransfer) {}
  }

  /**
   * Defaults {@code shipped} and {@code toShip} to zero, because JSON from earlier engine versions
   * lacks both properties.
   */
  private abstract static class OrderItemMixIn {
    OrderItemMixIn(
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

  private abstract static class PageRequestMixIn {
    @JsonCreator(mode = PROPERTIES)
    PageRequestMixIn(
        @JsonProperty("size") int size,
        @JsonProperty("newestFirst") boolean newestFirst,
        @JsonProperty("after") Position after,
        @JsonProperty("runningTotal") Money runningTotal,
        @JsonProperty("totalStamp") Long totalStamp) {}

    @JsonValue
    abstract String token();

    @JsonCreator(mode = DELEGATING)
    static Object of(String token) {
      return token;
    }
  }

  private abstract static class ProductPageMixIn {
    @JsonCreator(mode = PROPERTIES)
    ProductPageMixIn(
        @JsonProperty("matches") List<ProductMatch> matches,
        @JsonProperty("number") int number,
        @JsonProperty("size") int size,
        @JsonProperty("total") long total) {}

    @JsonProperty("matches")
    abstract List<ProductMatch> matches();

    @JsonProperty("number")
    abstract int number();

    @JsonProperty("size")
    abstract int size();

    @JsonProperty("total")
    abstract long total();

    @JsonProperty(access = READ_ONLY)
    abstract long pageCount();
  }

  private abstract static class ProductMatchMixIn {
    @JsonCreator(mode = PROPERTIES)
    ProductMatchMixIn(
        @JsonProperty("product") Product product,
        @JsonProperty("options") List<ProductOption> options) {}

    @JsonProperty("product")
    abstract Product product();

    @JsonProperty("options")
    abstract List<ProductOption> options();

    @JsonProperty(access = READ_ONLY)
    abstract Money lowestPrice();
  }

  private abstract static class EditMixIn {
    @JsonProperty(access = READ_ONLY)
    abstract Money difference();
  }

  private abstract static class OrderDetailsMixIn {
    @JsonProperty
    abstract Order order();

    @JsonProperty
    abstract List<OrderLine> lines();

    @JsonProperty
    abstract Map<String, String> metadata();

    @JsonProperty
    abstract List<Shipment> shipments();

    @JsonProperty
    abstract List<Exchange> exchanges();

    @JsonProperty
    abstract @Nullable TaxBreakdown tax();

    @JsonProperty
    abstract List<CreditNote> creditNotes();

    @JsonProperty
    abstract Money refundableFee();

    @JsonProperty
    abstract @Nullable OrderId successor();

    @JsonProperty
    abstract List<OrderReason> reasons();

    @JsonProperty
    abstract List<Edit> edits();

    @JsonProperty
    abstract List<OrderCoupon> coupons();
  }

  /** The names of {@code ConstructorProperties} are implicit, so a naming strategy renames them. */
  private abstract static class PeriodBalancesMixIn {
    @ConstructorProperties({"days", "total"})
    PeriodBalancesMixIn(Map<LocalDate, BalanceTotals> days, BalanceTotals total) {}

    @JsonProperty
    abstract Map<LocalDate, BalanceTotals> days();

    @JsonProperty
    abstract BalanceTotals total();
  }

  private abstract static class BalanceTotalsMixIn {
    @ConstructorProperties({"opening", "topUps", "storeCredit", "refunds", "spent", "withdrawals"})
    BalanceTotalsMixIn(
        Money opening,
        Money topUps,
        Money storeCredit,
        Money refunds,
        Money spent,
        Money withdrawals) {}

    @JsonProperty
    abstract Money opening();

    @JsonProperty
    abstract Money topUps();

    @JsonProperty
    abstract Money storeCredit();

    @JsonProperty
    abstract Money refunds();

    @JsonProperty
    abstract Money spent();

    @JsonProperty
    abstract Money withdrawals();

    @JsonProperty(access = READ_ONLY)
    abstract Money closing();
  }

  /** Stored JSON can lack the remaining quantity; see {@link StoredDetails}. */
  private abstract static class OrderLineMixIn {
    OrderLineMixIn(
        long itemId,
        ProductOptionId optionId,
        @Nullable String name,
        long quantity,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long remainingQuantity,
        Money unitPrice,
        @Nullable BigDecimal taxPercent,
        Money refundable) {}
  }

  private interface OrderMixIn {
    @JsonProperty(access = READ_ONLY)
    Money refundableAmount();
  }

  private interface OrderAccountMixIn {
    @JsonAlias({"net", "Net", "NET"})
    Money revenue();

    @JsonProperty(access = READ_ONLY)
    Money outstanding();
  }

  private interface ChargesMixIn {
    @JsonProperty(access = READ_ONLY)
    Money remaining();
  }

  private interface TotalsMixIn {
    @JsonProperty(access = READ_ONLY)
    Amounts revenue();
  }

  private interface AmountsMixIn {
    @JsonProperty(access = READ_ONLY)
    Money total();
  }

  private interface TaxTotalsMixIn {
    @JsonProperty(access = READ_ONLY)
    Money gross();

    @JsonProperty(access = READ_ONLY)
    Money tax();

    @JsonProperty(access = READ_ONLY)
    Money net();
  }

  private interface SalesFiguresMixIn {
    @JsonProperty(access = READ_ONLY)
    Money gross();

    @JsonProperty(access = READ_ONLY)
    Money net();
  }

  private interface ProductSalesMixIn {
    @JsonProperty(access = READ_ONLY)
    SalesFigures total();
  }
}
