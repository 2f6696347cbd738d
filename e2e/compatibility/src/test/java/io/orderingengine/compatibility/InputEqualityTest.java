package io.orderingengine.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the API's inputs are values, so that they match in mocks and assertions. */
final class InputEqualityTest {
  private static final ProductOptionId MUG = ProductOptionId.of(1);
  private static final Money FIVE = Money.of(5);
  private static final Instant TIME = Instant.parse("2026-03-01T00:00:00Z");
  private static final OrderingEventHandler HANDLER = event -> {};

  /** The mutable types, the table constants, and the types that only a store receives. */
  private static final Set<Class<?>> COMPARED_BY_IDENTITY =
      Set.of(
          OrderingEngineBuilder.class,
          MaintenanceSettings.class,
          Table.class,
          RowKeys.class,
          Changes.class);

  private record Mailer(String apiKey) implements OrderingEventHandler {
    @Override
    public void handle(OrderingEvent event) {}
  }

  /** Returns new instances, which all differ from each other. */
  private static List<Object> inputs() {
    Checkout cart = Checkout.by(UserId.of(1)).item(MUG, 1);
    NewUser user = NewUser.named("Ada");
    NewProductOption red = NewProductOption.of("red", FIVE, 1);
    NewProduct product = NewProduct.of("Acme", "Mug");
    NewCoupon coupon = NewCoupon.of(FIVE, 1);
    Delivery delivery = Delivery.to(HANDLER);
    ProductQuery products = ProductQuery.all();
    TaxRates rates = TaxRates.percentIncluded(19);
    return List.of(
        cart,
        NewRefund.empty(),
        NewRefund.empty().fee(FIVE),
        NewRefund.empty().remainingFee(),
        NewRefund.empty().addReduction(MUG, FIVE),
        NewRefund.empty().item(ReturnedItem.toStock(MUG, 1)),
        NewEdit.empty(),
        NewEdit.empty().add(MUG, 1),
        NewEdit.empty().remove(MUG, 1),
        NewEdit.empty().expectDifference(FIVE),
        NewEdit.empty().fromBalance(),
        cart.coupon(IssuedCouponId.of(1)).addClaimedCoupon(CouponId.of(1)),
        cart.coupon(IssuedCouponId.of(1)).addCoupon(IssuedCouponId.of(2)),
        cart.claimCoupon(CouponId.of(1)).addClaimedCoupon(CouponId.of(2)),
        coupon.stackLevel(1),
        Checkout.by(UserId.of(2)).item(MUG, 1),
        cart.item(MUG, 1),
        cart.coupon(IssuedCouponId.of(1)),
        cart.claimCoupon(CouponId.of(1)),
        cart.metadata("a", "b"),
        Checkout.by(UserId.of(1)).itemAtPrice(MUG, 1, FIVE),
        cart.replacing(OrderId.of(1)),
        cart.replacingOrderOf(UserId.of(2), OrderId.of(1)),
        cart.addDiscount(FIVE),
        cart.addDiscount(MUG, FIVE),
        cart.addCharge(MUG, FIVE),
        cart.addFee(FIVE),
        cart.fromBalance(FIVE),
        cart.expectPayment(FIVE),
        cart.externalId("x"),
        cart.payWithin(Duration.ofHours(1)),
        cart.hold("review"),
        cart.tax(rates),
        rates,
        TaxRates.percentIncluded(7),
        TaxRates.percentAdded(19),
        rates.percentFor(MUG, 7),
        rates.percentForFee(7),
        rates.rounding(RoundingMode.DOWN),
        user,
        NewUser.named("Bob"),
        user.email("ada@example.com"),
        user.externalId("x"),
        user.openingBalance(FIVE),
        user.id(UserId.of(1)),
        red,
        NewProductOption.of("blue", Money.of(6), 2),
        red.externalId("x"),
        red.perCustomer(1),
        red.id(MUG),
        red.forSale(false),
        product,
        NewProduct.of("Bolt", "Pot").id(ProductId.of(1)),
        product.option(red),
        product.externalId("x"),
        products,
        products.containing("mug"),
        products.ofBrand("Acme"),
        products.among(List.of()),
        products.forSale(),
        products.priceAtLeast(FIVE),
        products.priceAtMost(FIVE),
        products.stockAtLeast(1),
        products.stockAtMost(1),
        products.sortedBy(ProductSort.NAME),
        products.page(2, 5),
        coupon,
        NewCoupon.percent(10, 1).atMost(FIVE).minimumOrder(FIVE),
        coupon.named("Winter").id(CouponId.of(1)),
        coupon.issueFrom(TIME).issueUntil(TIME.plusSeconds(1)),
        NewCoupon.of(FIVE, 2),
        coupon.validFor(Duration.ofHours(1)),
        coupon.usableUntil(TIME),
        coupon.forProducts(List.of(ProductId.of(1))),
        coupon.exceptProducts(List.of(ProductId.of(1))),
        coupon.externalId("x"),
        delivery,
        Delivery.to(new Mailer("secret")).timeout(Duration.ofSeconds(77)),
        delivery.threads(77),
        delivery.attempts(77),
        Grouping.of(2, 500),
        Grouping.of(3, 500),
        Grouping.of(2, 501));
  }

  @Test
  void inputEqualsOnlyItsTwin() {
    List<Object> twins = inputs();
    List<Object> inputs = inputs();
    for (int i = 0; i < inputs.size(); i++) {
      Object twin = twins.get(i);
      assertThat(inputs)
          .filteredOn(twin::equals)
          .singleElement()
          .isSameAs(inputs.get(i))
          .hasSameHashCodeAs(twin)
          .hasToString(twin.toString());
    }
  }

  @Test
  void deliveryDoesNotPrintItsHandlersFields() {
    assertThat(Delivery.to(new Mailer("secret")).toString())
        .contains("Mailer")
        .doesNotContain("secret");
  }

  @Test
  void everyInputIsARecordOrHasSamples() {
    assertThat(inputTypes().filter(type -> !type.isRecord()))
        .hasSameElementsAs(inputs().stream().<Class<?>>map(Object::getClass).distinct().toList());
  }

  @Test
  void recordsCompareEveryComponentByValue() {
    assertThat(inputTypes().filter(Class::isRecord))
        .isNotEmpty()
        .allSatisfy(
            type -> {
              int modifiers = type.getMethod("equals", Object.class).getModifiers();
              assertThat(Modifier.isFinal(modifiers))
                  .as("equals is the generated, final method")
                  .isTrue();
              assertThat(fieldsOf(type)).noneMatch(field -> field.getType().isArray());
            });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("fields")
  void everyFieldTakesPartInEquals(Field field) throws IllegalAccessException {
    field.setAccessible(true);
    Object original = samplesWith(field).get(0);
    Object changed = samplesWith(field).get(0);
    for (Object sample : samplesWith(field)) {
      Object value = field.get(holderOf(sample));
      if (!Objects.equals(value, field.get(holderOf(original)))) {
        field.set(holderOf(changed), value);
        assertThat(changed).as("differs only in %s", field).isNotEqualTo(original);
        return;
      }
    }
    throw new AssertionError("add a sample with another value of " + field);
  }

  private static Stream<Field> fields() {
    return inputs().stream().flatMap(input -> fieldsOf(input.getClass())).distinct();
  }

  private static List<Object> samplesWith(Field field) {
    return inputs().stream().filter(field.getDeclaringClass().getNestHost()::isInstance).toList();
  }

  /** Returns the input's field holder, or the input if it has none. */
  private static Object holderOf(Object input) throws IllegalAccessException {
    for (Field field : input.getClass().getDeclaredFields()) {
      if (isHolder(field) && field.trySetAccessible()) {
        return field.get(input);
      }
    }
    return input;
  }

  private static boolean isHolder(Field field) {
    return CopyOnWriteFields.class.isAssignableFrom(field.getType());
  }

  private static Stream<Field> fieldsOf(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .flatMap(field -> isHolder(field) ? fieldsOf(field.getType()) : Stream.of(field));
  }

  /** Returns the classes reachable from the parameters of public methods outside the store SPI. */
  private static Stream<Class<?>> inputTypes() {
    Set<Class<?>> found = new HashSet<>();
    PublishedTypes.forApplications()
        .flatMap(type -> Stream.of(type.getMethods()))
        .flatMap(method -> Stream.of(method.getGenericParameterTypes()))
        .forEach(type -> collect(type, found));
    return found.stream().filter(type -> !type.isInterface());
  }

  private static void collect(Type type, Set<Class<?>> found) {
    if (type instanceof ParameterizedType generic) {
      collect(generic.getRawType(), found);
      Stream.of(generic.getActualTypeArguments()).forEach(each -> collect(each, found));
    } else if (type instanceof WildcardType wildcard) {
      collect(wildcard.getUpperBounds()[0], found);
    } else if (type instanceof GenericArrayType array) {
      collect(array.getGenericComponentType(), found);
    } else if (type instanceof Class<?> array && array.isArray()) {
      collect(array.getComponentType(), found);
    } else if (type instanceof Class<?> input && isValue(input) && found.add(input)) {
      fieldsOf(input).forEach(field -> collect(field.getGenericType(), found));
      Stream.ofNullable(input.getPermittedSubclasses())
          .flatMap(Stream::of)
          .forEach(each -> collect(each, found));
    }
  }

  private static boolean isValue(Class<?> type) {
    return type.getName().startsWith("io.orderingengine")
        && !type.isEnum()
        && !Throwable.class.isAssignableFrom(type)
        && !COMPARED_BY_IDENTITY.contains(type);
  }
}
