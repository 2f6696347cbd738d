package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.javaagent.FakeAgent;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Tests the spans that OpenTelemetry's SDK exports, with and without Micrometer in between. */
class CommandTracingTest {
  private static final String SECRET = "Lovelace";

  private final InMemorySpanExporter exporter = InMemorySpanExporter.create();
  private final OpenTelemetry telemetry =
      OpenTelemetrySdk.builder()
          .setTracerProvider(
              SdkTracerProvider.builder()
                  .addSpanProcessor(SimpleSpanProcessor.create(exporter))
                  .build())
          .build();
  private volatile boolean fails;

  /** The rows that are locked until the engine has first looked for them. */
  private final Queue<RowKeys> locks = new ConcurrentLinkedQueue<>();

  private final OrderingStore store =
      new ForwardingStore(InMemoryStore.create()) {
        @Override
        public void commit(Changes changes) {
          if (fails) {
            throw new IllegalStateException(SECRET, new SQLException(SECRET));
          }
          if (!locks.isEmpty()) {
            throw new StoreTimeoutException("lock timeout");
          }
          super.commit(changes);
        }

        @Override
        public RowKeys held(RowKeys keys) {
          return Objects.requireNonNullElse(locks.poll(), super.held(keys));
        }

        @Override
        public Grouping grouping() {
          return Grouping.of(1, 1_000);
        }
      };

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachCommandInATraceGetsAChildSpan(boolean hasMicrometer) {
    Span request = startRequest();

    List<SpanData> spans = new ArrayList<>();
    tracedShop(hasMicrometer)
        .run(
            context -> {
              OrderingEngine engine = context.getBean(OrderingEngine.class);
              NewUser ada = NewUser.named(SECRET).openingBalance(Money.of(1));
              UserId user = engine.users().register(ada).orElseThrow().id();
              Checkout cart =
                  Checkout.by(user).item(ShopFixtures.over(engine).product("Mug", 1, 9).id(), 1);
              Context.root().with(request).wrap(() -> buy(engine.orders(), cart)).run();
              spans.addAll(exporter.getFinishedSpanItems()); // closing the SDK discards them
            });

    assertThat(spans)
        .map(span -> span.getName() + " " + attribute(span, "ordering.result"))
        .containsExactly(
            "ordering-engine order ACCEPTED",
            "ordering-engine pay INSUFFICIENT_BALANCE",
            "ordering-engine order ACCEPTED",
            "ordering-engine order IllegalStateException");
    assertThat(spans)
        .map(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
        .containsExactly(false, false, false, true);
    assertThat(spans)
        .allSatisfy(
            span -> {
              assertThat(span.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
              assertThat(attribute(span, "ordering.attempts")).isEqualTo("1");
              assertThat(attribute(span, "ordering.wait.ms")).containsOnlyDigits();
              assertThat(attribute(span, "ordering.lock")).isNull();
              assertThat(span.toString()).doesNotContain(SECRET);
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandAfterTheResponseGetsASpan(boolean hasMicrometer) {
    Span request = startRequest();
    request.end();
    exporter.reset();

    tracedShop(hasMicrometer)
        .run(context -> assertTraced(context.getBean(OrderingEngine.class), request));
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  void tracerMayDependOnABeanThatRunsACommandAtStartup(boolean hasMicrometer, boolean isLazy) {
    shop()
        .withInitializer(
            context -> {
              if (isLazy) {
                context.addBeanFactoryPostProcessor(
                    new LazyInitializationBeanFactoryPostProcessor());
              }
            })
        .withBean("seeder", Seeder.class)
        .with(runner -> withTracer(runner, hasMicrometer, tracer -> tracer.setDependsOn("seeder")))
        .run(context -> assertTraced(context.getBean(OrderingEngine.class), startRequest()));
  }

  record Seeder(OrderingEngine engine) {
    Seeder {
      register(engine);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandAtStartupGetsASpanOnceTheTracerExists(boolean hasMicrometer) {
    Runnable startup =
        () ->
            tracedShop(hasMicrometer)
                .withBean(Seeder.class)
                .run(context -> assertThat(exporter.getFinishedSpanItems()).hasSize(1));

    Context.root().with(startRequest()).wrap(startup).run();
  }

  /** Creating the tracer would fail if it needed the bean that is running the command. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandAtStartupDoesNotCreateTheTracer(boolean hasMicrometer) {
    Runnable startup =
        () ->
            withTracer(shop().withBean(Seeder.class), hasMicrometer)
                .run(
                    context -> {
                      assertThat(context).hasNotFailed();
                      assertThat(exporter.getFinishedSpanItems()).isEmpty();
                    });

    Context.root().with(startRequest()).wrap(startup).run();
  }

  @Test
  void agentExportsTheSpanInsteadOfMicrometersBridge() {
    GlobalOpenTelemetry.resetForTest();
    GlobalOpenTelemetry.set(telemetry);
    try {
      shop()
          .withBean(OpenTelemetry.class, OpenTelemetry::noop)
          .withBean(Tracer.class, () -> bridge(OpenTelemetry.noop()))
          .run(
              context ->
                  assertTraced(
                      context.getBean(OrderingEngine.class), FakeAgent.wrap(startRequest())));
    } finally {
      GlobalOpenTelemetry.resetForTest();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void spanNamesTheRowThatWasLocked(boolean isAsync) {
    tracedShop(false)
        .run(
            context -> {
              var shop = ShopFixtures.over(context.getBean(OrderingEngine.class));
              ProductOptionId mug = shop.product("Mug", 1, 9).id();
              Checkout cart = Checkout.by(shop.user("Ada", 9).id()).item(mug, 1);
              Orders orders = shop.engine().orders();
              Callable<Outcome<?>> buy =
                  () ->
                      isAsync
                          ? orders.checkoutAsync(cart).toCompletableFuture().get()
                          : orders.checkout(cart);
              locks.add(RowKeys.builder().row(Table.PRODUCT_OPTIONS, mug.value()).build());

              Context.root().with(startRequest()).wrap(buy).call().orElseThrow();

              SpanData span = exporter.getFinishedSpanItems().get(0);
              assertThat(attribute(span, "ordering.lock"))
                  .isEqualTo("row " + mug + " of the table product_details");
              assertThat(attribute(span, "ordering.lock.wait.ms")).containsOnlyDigits();
            });
  }

  private ApplicationContextRunner shop() {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
        .withBean(OrderingStore.class, () -> store);
  }

  private ApplicationContextRunner tracedShop(boolean hasMicrometer) {
    return withTracer(shop(), hasMicrometer);
  }

  private ApplicationContextRunner withTracer(
      ApplicationContextRunner runner,
      boolean hasMicrometer,
      BeanDefinitionCustomizer... settings) {
    return hasMicrometer
        ? runner.withBean(Tracer.class, () -> bridge(telemetry), settings)
        : runner.withBean(OpenTelemetry.class, () -> telemetry, settings);
  }

  private static Tracer bridge(OpenTelemetry target) {
    return new OtelTracer(target.getTracer("shop"), new OtelCurrentTraceContext(), event -> {});
  }

  private Span startRequest() {
    return telemetry.getTracer("shop").spanBuilder("request").startSpan();
  }

  private void assertTraced(OrderingEngine engine, Span request) {
    Context.root().with(request).wrap(() -> register(engine)).run();

    assertThat(exporter.getFinishedSpanItems())
        .map(SpanData::getParentSpanId)
        .containsExactly(request.getSpanContext().getSpanId());
  }

  private static void register(OrderingEngine engine) {
    engine.users().register(NewUser.named("Ada")).orElseThrow();
  }

  private void buy(Orders orders, Checkout cart) {
    OrderId id = orders.place(cart.addFee(Money.of(1))).orElseThrow().id();
    assertThat(orders.forUser(cart.userId()).pay(id).isAccepted()).isFalse();
    assertThat(orders.checkoutAsync(cart)).succeedsWithin(Duration.ofMinutes(1));
    fails = true;
    assertThatThrownBy(() -> orders.place(cart)).hasMessage(SECRET);
  }

  private static String attribute(SpanData span, String name) {
    return span.getAttributes().get(AttributeKey.stringKey(name));
  }
}
