package io.orderingengine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balances;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.StockLine;
import io.orderingengine.coupon.Coupons;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewEdit;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.UserOrders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.Users;
import io.orderingengine.value.Money;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls each method of the API that returns an outcome, as the first call of a new engine. */
@Tag("everything")
@ExtendWith(InVirtualTime.class)
class EveryCommandMonitoredTest {
  /** The chunks of a long call are commands of their own. */
  private static final Set<String> CHUNKS = Set.of("expire-coupons", "erase-metadata");

  private static final Duration DELAY = Duration.ofSeconds(3);

  @Test
  void slowFirstRequestCountsTowardsTheTime() {
    forEachCommand(
        call -> {
          double end = RushShop.now() + DELAY.toSeconds();
          assertThat(call.run(() -> RushShop.pause(Math.max(0, end - RushShop.now())))).isNull();
          assertThat(call.onlyReport().time()).isGreaterThan(DELAY.minusMillis(1));
        });
  }

  @Test
  void unreachableStoreIsReported() {
    forEachCommand(
        call -> {
          Throwable failure =
              call.run(
                  () -> {
                    RushShop.pause(3);
                    throw new StoreUnavailableException("the pool is closed");
                  });
          assertThat(call.onlyReport().failure())
              .isInstanceOf(StoreUnavailableException.class)
              .isSameAs(failure);
          if (call.method.getParameterTypes()[0] == OrderId.class) {
            assertThat(call.onlyReport().orderId()).isEqualTo(call.order);
          }
        });
  }

  @Test
  void lockedTableIsAwaited() {
    forEachCommand(
        call -> {
          double end = RushShop.now() + DELAY.toSeconds();
          Runnable locked =
              () -> {
                if (RushShop.now() < end) {
                  RushShop.pause(0.25);
                  throw new StoreTimeoutException("a table is locked");
                }
              };
          assertThat(call.run(locked)).isNull();
          assertThat(call.onlyReport().time()).isGreaterThanOrEqualTo(DELAY);
        });
  }

  private static void forEachCommand(Consumer<Call> check) {
    List<Method> commands =
        Stream.of(
                Users.class,
                Catalog.class,
                Coupons.class,
                Balances.class,
                Orders.class,
                UserOrders.class,
                Payments.class)
            .flatMap(type -> Stream.of(type.getMethods()))
            .filter(
                method ->
                    method.getGenericReturnType().getTypeName().contains("Outcome")
                        && !method.getName().startsWith("quote"))
            .sorted(Comparator.comparing(Method::toString))
            .toList();
    Map<Method, AssertionError> failed = new LinkedHashMap<>();
    for (Method method : commands) {
      for (Grouping grouping : List.of(Grouping.none(), Grouping.of(1, 1_000))) {
        try {
          check.accept(new Call(method, grouping));
        } catch (AssertionError failure) {
          failed.put(method, failure);
        }
      }
    }
    assertThat(commands).hasSizeGreaterThan(100);
    assertThat(failed).as("%s of %s commands", failed.size(), commands.size()).isEmpty();
  }

  private static final class Call extends ForwardingStore implements EngineListener {
    private final ShopFixtures shop =
        ShopFixtures.over(OrderingEngine.builder().manualMaintenance().store(store()).build());
    private final User ada = shop.user("Ada", 1_000);
    private final ProductOption mug = shop.product("Mug", 10, 9);
    private final IssuedCoupon coupon = shop.coupon(ada, 1);
    private final Checkout cart = Checkout.by(ada.id()).item(mug.id(), 1);
    private final OrderId order = shop.engine().orders().place(cart).orElseThrow().id();
    private final List<EndedCommand> reports = new ArrayList<>();
    private final Method method;
    private final Grouping grouping;
    private Runnable beforeRequest = () -> {};

    Call(Method method, Grouping grouping) {
      super(InMemoryStore.create());
      this.method = method;
      this.grouping = grouping;
    }

    /** Makes the call while each read has the fault. Returns its exception, or null. */
    Throwable run(Runnable fault) {
      var builder =
          OrderingEngine.builder()
              .manualMaintenance()
              .store(this)
              .grouping(grouping)
              .executor(Runnable::run)
              .listener(this);
      try (OrderingEngine engine = builder.build()) {
        Object target =
            first(
                method.getDeclaringClass(),
                Stream.of(
                    engine.users(),
                    engine.catalog(),
                    engine.coupons(),
                    engine.balances(),
                    engine.orders(),
                    engine.orders().forUser(ada.id()),
                    engine.payments()));
        beforeRequest = fault;
        Throwable wrapped = catchThrowable(() -> await(method.invoke(target, arguments())));
        return wrapped == null ? null : Objects.requireNonNullElse(wrapped.getCause(), wrapped);
      }
    }

    private static void await(Object result) {
      if (result instanceof CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        assertThat(DeterministicScheduler.poll(future::isDone, Duration.ofMinutes(1).toNanos()))
            .isTrue();
        future.join();
      }
    }

    private Object[] arguments() {
      Object[] arguments = Stream.of(method.getParameterTypes()).map(this::argument).toArray();
      if (method.getName().equals("transfer")) {
        arguments[1] = shop.user("Bob", 0).id();
      }
      if (method.getName().equals("setStockLevels")) {
        shop.engine().catalog().changeOptionExternalId(mug.id(), "MUG").orElseThrow();
        arguments[0] = List.of(StockLine.of("MUG", 5, 1));
      }
      return arguments;
    }

    /** Returns a value that needs further tables and a lookup, where its type has one. */
    private Object argument(Class<?> type) {
      Money one = Money.of(1);
      ReturnedItem item = ReturnedItem.toStock(mug.id(), 1);
      return first(
          MethodType.methodType(type).wrap().returnType(),
          Stream.of(
              "text",
              1L,
              1,
              true,
              one,
              Instant.now().plusSeconds(60),
              ada.id(),
              mug.id(),
              mug.productId(),
              coupon.id(),
              coupon.couponId(),
              order,
              item,
              Set.of(mug.id()),
              List.of(item),
              Map.of("city", "Oslo"),
              cart.replacing(order),
              NewUser.named("Eve"),
              NewProduct.named("Cup", one, 1),
              NewProductOption.of("red", one, 1),
              NewCoupon.of(one, 1).forProducts(List.of(mug.productId())),
              NewRefund.empty().remainingFee(),
              NewShipment.ofRest(),
              NewEdit.empty().add(mug.id(), 1),
              PaymentEvent.received("pi_1", one)));
    }

    private static Object first(Class<?> type, Stream<?> values) {
      return values
          .filter(type::isInstance)
          .findFirst()
          .orElseThrow(() -> new AssertionError("add a sample of " + type));
    }

    EndedCommand onlyReport() {
      assertThat(reports).hasSize(1);
      return reports.get(0);
    }

    @Override
    public void commandEnded(EndedCommand command) {
      if (!CHUNKS.contains(command.kind())) {
        reports.add(command);
      }
    }

    @Override
    public Rows read(RowKeys keys) {
      beforeRequest.run();
      return super.read(keys);
    }

    @Override
    public StoreQueries queries() {
      beforeRequest.run();
      return super.queries();
    }

    @Override
    public long reserveIds(int count) {
      beforeRequest.run();
      return super.reserveIds(count);
    }
  }
}
