package io.orderingengine.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
  private boolean fails;

  private final OrderingStore store =
      new ForwardingStore(InMemoryStore.create()) {
        @Override
        public void commit(Changes changes) {
          if (fails) {
            throw new IllegalStateException(SECRET, new SQLException(SECRET));
          }
          super.commit(changes);
        }
      };

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachCommandInATraceGetsAChildSpan(boolean hasMicrometer) {
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(OrderingEngineAutoConfiguration.class))
            .withBean(OrderingStore.class, () -> store);
    runner =
        hasMicrometer
            ? runner.withBean(
                Tracer.class,
                () ->
                    new OtelTracer(
                        telemetry.getTracer("shop"), new OtelCurrentTraceContext(), event -> {}))
            : runner.withBean(OpenTelemetry.class, () -> telemetry);
    Span request = telemetry.getTracer("shop").spanBuilder("request").startSpan();

    List<SpanData> spans = new ArrayList<>();
    runner.run(
        context -> {
          OrderingEngine engine = context.getBean(OrderingEngine.class);
          UserId user = engine.users().register(NewUser.named(SECRET)).orElseThrow().id();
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
            "ordering-engine order IllegalStateException");
    assertThat(spans)
        .map(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
        .containsExactly(false, false, true);
    assertThat(spans)
        .allSatisfy(
            span -> {
              assertThat(span.getParentSpanId()).isEqualTo(request.getSpanContext().getSpanId());
              assertThat(attribute(span, "ordering.attempts")).isEqualTo("1");
              assertThat(attribute(span, "ordering.wait.ms")).containsOnlyDigits();
              assertThat(span.toString()).doesNotContain(SECRET);
            });
  }

  private void buy(Orders orders, Checkout cart) {
    OrderId id = orders.place(cart).orElseThrow().id();
    assertThat(orders.forUser(cart.userId()).payAsync(id)).succeedsWithin(Duration.ofMinutes(1));
    fails = true;
    assertThatThrownBy(() -> orders.place(cart)).hasMessage(SECRET);
  }

  private static String attribute(SpanData span, String name) {
    return span.getAttributes().get(AttributeKey.stringKey(name));
  }
}
