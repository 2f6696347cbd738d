package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Rejection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that no exception or rejection copies a huge argument into its message. */
class MessageTruncationTest {
  private static final String HUGE = "9".repeat(100_000);
  private static final int MAX_MESSAGE = 700;

  private final OrderingEngine engine =
      OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build();
  private final NewProduct mugs = NewProduct.named("Mug", Money.of(30), 5);
  private final Product mug = engine.catalog().add(mugs).orElseThrow();
  private final UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
  private final Checkout cart = Checkout.by(ada).item(mug.onlyOption().id(), 1);
  private final OrderId order = engine.orders().place(cart).orElseThrow().id();

  @AfterEach
  void close() {
    engine.close();
  }

  /** Returns the objects whose methods the test calls. These objects also serve as arguments. */
  private List<Object> samples() {
    return List.of(
        engine.users(),
        engine.balances(),
        engine.catalog(),
        engine.coupons(),
        engine.orders(),
        engine.payments(),
        mugs,
        mug,
        mug.id(),
        mug.onlyOption().id(),
        ada,
        cart,
        order,
        Money.of(30),
        PageRequest.newestFirst(1),
        NewUser.named("Bob"),
        NewProductOption.of("red", Money.of(30), 5),
        NewCoupon.of(Money.of(5), 1),
        NewShipment.of(mug.onlyOption().id(), 1),
        PaymentEvent.received("card", Money.of(30)));
  }

  @Test
  void hugeArgumentsAreTruncatedInExceptionMessages() throws IllegalAccessException {
    Map<Class<?>, Object> arguments =
        new HashMap<>(Map.of(String.class, "a", long.class, 1L, int.class, 1));
    arguments.put(Instant.class, Instant.EPOCH);
    samples().forEach(sample -> arguments.put(sample.getClass(), sample));
    Map<String, Integer> lengths = new TreeMap<>();
    for (Object target : samples()) {
      for (Method method : methods(target.getClass())) {
        List<Class<?>> types = List.of(method.getParameterTypes());
        for (int i = 0; i < types.size(); i++) {
          if (types.get(i) == String.class) {
            Object[] values = types.stream().map(type -> argument(type, arguments)).toArray();
            values[i] = HUGE;
            lengths.put(method + " #" + i, message(target, method, values).length());
          }
        }
      }
    }
    assertThat(lengths.values()).filteredOn(length -> length > 0).hasSizeGreaterThan(60);
    lengths.values().removeIf(length -> length <= MAX_MESSAGE);
    assertThat(lengths).isEmpty();
  }

  private static List<Method> methods(Class<?> type) {
    boolean isApi = !type.getPackageName().contains("internal");
    List<Method> methods = new ArrayList<>();
    for (Class<?> api : isApi ? new Class<?>[] {type} : type.getInterfaces()) {
      if (Modifier.isPublic(api.getModifiers())) {
        methods.addAll(List.of(api.getMethods()));
      }
    }
    return methods;
  }

  /**
   * Returns a sample argument of the given type, or null if there is no sample. With a null, the
   * method under test might throw before it checks the huge argument.
   */
  private static Object argument(Class<?> type, Map<Class<?>, Object> arguments) {
    return type == boolean.class ? true : arguments.get(type);
  }

  private static String message(Object target, Method method, Object[] values)
      throws IllegalAccessException {
    try {
      return method.invoke(target, values) instanceof Outcome<?> outcome
          ? outcome.fold(value -> "", reason -> reason + reason.message())
          : "";
    } catch (InvocationTargetException thrown) {
      return String.valueOf(thrown.getCause());
    }
  }

  @Test
  void hugeValuesAreTruncatedInRejectionMessages() {
    PaymentEvent event = PaymentEvent.received("card", Money.of(1)).withRefundKey(HUGE);
    List<Rejection> rejections =
        List.of(
            new KeyReused(HUGE),
            new ExternalIdTaken(HUGE, HUGE, 1),
            new AmountOutOfRange(HUGE, Money.ZERO),
            new PaymentOfAnotherOrder(HUGE, order));
    assertThat(rejections).allMatch(rejection -> rejection.message().length() <= MAX_MESSAGE);
    assertThat(new ConflictingPaymentEvent(event, Money.ZERO).toString().length())
        .isLessThan(MAX_MESSAGE);
    assertThat(new UnknownPaymentException(HUGE).getMessage().length()).isLessThan(MAX_MESSAGE);
  }

  @Test
  void textIsCutAt255CharactersWithoutSplittingSurrogatePairs() {
    String longest = "x".repeat(255);
    assertThatThrownBy(() -> PageRequest.of(longest)).hasMessageEndingWith("'" + longest + "'");
    assertThatThrownBy(() -> PageRequest.of(longest + "x")).hasMessageEndingWith(longest + "…'");
    assertThatThrownBy(() -> PageRequest.of("x".repeat(254) + "🎁")).hasMessageEndingWith("x…'");
  }
}
