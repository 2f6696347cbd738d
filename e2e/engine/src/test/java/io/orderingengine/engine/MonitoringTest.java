package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.groups.GroupCommitHarness;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.monitoring.EndedCommand;
import io.orderingengine.monitoring.EngineListener;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the engine reports to listeners and to Java Flight Recorder. */
final class MonitoringTest {
  /** A listener that records all finished commands and group sizes. */
  private static final class RecordingListener implements EngineListener {
    private final Queue<EndedCommand> commands = new ConcurrentLinkedQueue<>();
    private final Queue<Integer> groups = new ConcurrentLinkedQueue<>();

    @Override
    public void commandEnded(EndedCommand command) {
      commands.add(command);
    }

    @Override
    public void groupEnded(int size) {
      groups.add(size);
    }

    List<String> results() {
      return commands.stream().map(command -> command.kind() + " " + command.result()).toList();
    }
  }

  private final RecordingListener log = new RecordingListener();

  private static UserId user(OrderingEngine engine, long balance) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(balance));
    return engine.users().register(user).orElseThrow().id();
  }

  private static ProductOptionId mug(OrderingEngine engine) {
    NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(40), 5);
    return engine.catalog().add(mug).orElseThrow().option("red").id();
  }

  @Test
  void listenerReceivesEachCommandAndResult() {
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .listener(log)
            .build()) {
      Checkout cart = Checkout.by(user(engine, 100)).item(mug(engine), 2);
      engine.orders().checkout(cart).orElseThrow();
      assertThat(engine.orders().checkout(cart, "key").isAccepted()).isFalse();
      Outcome<Order> async = engine.orders().checkoutAsync(cart).toCompletableFuture().join();
      assertThat(async.isAccepted()).isFalse();
    }

    assertThat(log.results())
        .containsExactly(
            "register ACCEPTED",
            "add-product ACCEPTED",
            "order ACCEPTED",
            "order INSUFFICIENT_BALANCE",
            "order INSUFFICIENT_BALANCE");
    assertThat(log.commands)
        .allSatisfy(
            command -> {
              assertThat(command.attempts()).isEqualTo(1);
              assertThat(command.waited()).isBetween(Duration.ZERO, command.time());
              assertThat(command.failure()).isNull();
            });
    assertThat(log.groups).isEmpty();
  }

  @Test
  void listenerReceivesGroupSizesAndFailures() {
    try (GroupCommitHarness groups =
        GroupCommitHarness.over(
            InMemoryStore.create(),
            builder -> builder.grouping(Grouping.of(1, 1_000)).listener(log))) {
      UserId ada = user(groups.engine(), 0);
      log.groups.clear();
      log.commands.clear();
      List<Supplier<Outcome<?>>> topUps = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        topUps.add(() -> groups.engine().balances().topUp(ada, Money.of(1)));
      }
      groups.runAsGroup(topUps).forEach(BackgroundCall::result);
      groups.interceptRows(
          rows -> {
            throw new IllegalStateException("the store is broken");
          });
      assertThatThrownBy(() -> groups.engine().balances().topUp(ada, Money.of(1)))
          .hasMessage("the store is broken");
    }

    assertThat(log.groups).as("commands of each group").containsExactly(1, 3);
    assertThat(log.results())
        .containsExactlyInAnyOrder(
            "top-up USER_NOT_FOUND",
            "top-up ACCEPTED",
            "top-up ACCEPTED",
            "top-up ACCEPTED",
            "top-up IllegalStateException");
  }

  @Test
  void failingListenerDoesNotAffectCommands() {
    EngineListener broken =
        new EngineListener() {
          @Override
          public void commandEnded(EndedCommand command) {
            throw new IllegalStateException("the metrics are full");
          }
        };
    try (OrderingEngine engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(InMemoryStore.create())
            .listener(broken)
            .listener(log)
            .build()) {
      user(engine, 0);
    }
    assertThat(log.results()).containsExactly("register ACCEPTED");
  }

  @Test
  void commandsAndGroupCommitsAreRecordedByJfr(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("shop.jfr");
    try (var recording = new Recording();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(InMemoryStore.create())
                .grouping(Grouping.of(1, 1_000))
                .build()) {
      recording.enable("io.orderingengine.Command").withoutThreshold();
      recording.enable("io.orderingengine.Group").withoutThreshold();
      recording.start();
      UserId poor = user(engine, 0);
      assertThat(engine.orders().checkout(Checkout.by(poor).item(mug(engine), 1)).isAccepted())
          .isFalse();
      recording.stop();
      recording.dump(file);
    }

    List<RecordedEvent> events = RecordingFile.readAllEvents(file);
    assertThat(events.stream().filter(event -> event.hasField("result")))
        .extracting(event -> event.getString("kind") + " " + event.getString("result"))
        .containsExactly("register ACCEPTED", "add-product ACCEPTED", "order INSUFFICIENT_BALANCE");
    assertThat(events.stream().filter(event -> event.hasField("commands")))
        .extracting(event -> event.getInt("commands"))
        .containsExactly(1, 1, 1);
  }
}
