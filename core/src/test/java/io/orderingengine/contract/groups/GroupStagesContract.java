package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.groups.GroupInterceptingStore.ObservedGroup;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.order.Order;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Tests which threads run asynchronous commands and complete their {@code CompletionStage}s. */
abstract class GroupStagesContract extends AbstractGroupContract {
  private static final String TASK = "host-task";

  private CompletionStage<Outcome<Order>> checkoutAsync(UserId user, ProductOptionId option) {
    return harness.engine().orders().checkoutAsync(cart(user, option, 1));
  }

  @Test
  void asyncCommandsRunOnCommitThreadAndCompleteOnExecutor() {
    ExecutorService pool = Executors.newFixedThreadPool(2, work -> new Thread(work, TASK));
    harness = open(ONE_COMMIT_THREAD, builder -> builder.executor(pool));
    UserId ada = user(10);
    ProductOptionId red = option(1, 5);
    CommitThreadGate gate = harness.blockCommitThread();
    CompletionStage<String> first =
        checkoutAsync(ada, red).thenApply(outcome -> Thread.currentThread().getName());
    BackgroundCall<Outcome<?>> caller = harness.queue(topUp(ada));
    CompletionStage<String> last =
        checkoutAsync(ada, red).thenApply(outcome -> Thread.currentThread().getName());
    gate.releaseAll();
    assertThat(get(first)).isEqualTo(TASK);
    assertThat(get(last)).isEqualTo(TASK);
    assertThat(caller.result().isAccepted()).isTrue();
    assertThat(harness.store().observedGroups()).as("groups").hasSize(1);
    Thread commitThread =
        harness.store().observedGroups().stream()
            .map(ObservedGroup::thread)
            .findFirst()
            .orElseThrow();
    assertThat(commitThread).isNotSameAs(caller.thread());
    assertThat(commitThread.getName()).isNotEqualTo(TASK);
    assertThat(stock(red)).isEqualTo(3);
    pool.shutdown();
  }

  @Test
  void noResultIsLostIfTheExecutorRejectsTasks() {
    harness =
        open(
            ONE_COMMIT_THREAD,
            builder ->
                builder.executor(
                    task -> {
                      throw new RejectedExecutionException("planted");
                    }));
    ProductOptionId red = option(1, 5);
    assertThat(get(checkoutAsync(user(1), red)).isAccepted()).isTrue();
    assertThat(get(checkoutAsync(user(0), red)).isAccepted()).isFalse();
    assertThat(stock(red)).isEqualTo(4);
    assertCommitThreadWorks();
  }
}
