package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngineBuilder;
import io.orderingengine.contract.groups.GroupInterceptingStore.ObservedGroup;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Grouping;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for group commit tests. Adds a second engine on the same data, and lets the test
 * control how that engine groups commands.
 */
public abstract class AbstractGroupContract extends StoreContract {
  static final Grouping ONE_COMMIT_THREAD = Grouping.of(1, 1_000);

  /** The number of rows that a top-up writes: the balance, a history entry and an event. */
  static final int ROWS_PER_TOP_UP = 3;

  private static final int TIMEOUT_SECONDS = 120;
  private static final int QUICK_TIMEOUT_MILLIS = 50;

  private final List<GroupCommitHarness> opened = new ArrayList<>();
  GroupCommitHarness harness;

  @BeforeEach
  void openHarness() {
    harness = open(ONE_COMMIT_THREAD, builder -> builder);
  }

  @AfterEach
  void closeHarnesses() {
    opened.forEach(GroupCommitHarness::close);
  }

  /** Opens another engine on the same data. The engine is closed after the test. */
  final GroupCommitHarness open(Grouping grouping, UnaryOperator<OrderingEngineBuilder> settings) {
    GroupCommitHarness more =
        GroupCommitHarness.over(
            fixture.open(),
            builder ->
                settings.apply(
                    builder.clock(clock).unpaidOrdersExpireAfter(UNPAID_FOR).grouping(grouping)));
    opened.add(more);
    return more;
  }

  final List<UserId> users(int count) {
    return IntStream.range(0, count).mapToObj(i -> user(0)).toList();
  }

  final Supplier<Outcome<?>> topUp(UserId user) {
    return () -> harness.engine().balances().topUp(user, Money.of(1));
  }

  final Supplier<Outcome<?>> checkout(Checkout cart) {
    return () -> harness.engine().orders().checkout(cart);
  }

  final Supplier<Outcome<?>> checkout(Checkout cart, String key) {
    return () -> harness.engine().orders().checkout(cart, key);
  }

  /** Runs the calls as one group, and waits until all of them have finished. */
  @SafeVarargs
  final List<BackgroundCall<Outcome<?>>> runAsGroup(Supplier<Outcome<?>>... calls) {
    List<Supplier<Outcome<?>>> listed = new ArrayList<>();
    for (Supplier<Outcome<?>> call : calls) {
      listed.add(call);
    }
    return runAsGroup(listed);
  }

  final List<BackgroundCall<Outcome<?>>> runAsGroup(List<Supplier<Outcome<?>>> calls) {
    List<BackgroundCall<Outcome<?>>> group = harness.runAsGroup(calls);
    group.forEach(BackgroundCall::failure);
    return group;
  }

  /** Returns the outcome of each call. */
  static List<Outcome<?>> outcomes(List<BackgroundCall<Outcome<?>>> calls) {
    List<Outcome<?>> outcomes = new ArrayList<>();
    calls.forEach(call -> outcomes.add(call.result()));
    return outcomes;
  }

  /** Returns, for each call, whether it was accepted. */
  static List<Boolean> accepted(List<BackgroundCall<Outcome<?>>> calls) {
    return outcomes(calls).stream().map(Outcome::isAccepted).toList();
  }

  /**
   * Returns one list of user ids per group of commands. Includes only the groups that have started
   * since the test last blocked the commit thread.
   */
  final List<List<Long>> userIdsByGroup() {
    return harness.store().observedGroups().stream().map(ObservedGroup::users).toList();
  }

  static List<Long> ids(List<UserId> users) {
    return users.stream().map(UserId::value).toList();
  }

  final void assertCommitThreadWorks() {
    assertThat(harness.start(topUp(user(0))).result().isAccepted())
        .as("the commit thread works")
        .isTrue();
  }

  /**
   * Returns whether any of the futures completes within 50 ms. A call that is not blocked finishes
   * in that time.
   */
  static boolean anyCompletesQuickly(Stream<? extends CompletableFuture<?>> futures) {
    CompletableFuture<?> first =
        CompletableFuture.anyOf(futures.toArray(CompletableFuture<?>[]::new));
    try {
      first.get(QUICK_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException e) {
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Waits for the stage and returns its result, or rethrows its exception. */
  static <R> R get(CompletionStage<R> stage) {
    try {
      return stage.toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      GroupInterceptingStore.throwUnchecked(e.getCause());
      throw new IllegalStateException(e);
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError("the stage was not completed", e);
    }
  }

  /** Waits for the stage and returns its exception, or null if it completed normally. */
  static Throwable failure(CompletionStage<?> stage) {
    return get(
        stage.handle(
            (outcomes, thrown) ->
                thrown instanceof CompletionException ? thrown.getCause() : thrown));
  }
}
