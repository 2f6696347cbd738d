package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.groups.GroupInterceptingStore.ObservedGroup;
import io.orderingengine.contract.groups.GroupInterceptingStore.Step;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which commands share a commit, and when their callers get their results. */
@Tag("storage")
abstract class GroupsContract extends AbstractGroupContract {
  private List<BackgroundCall<Outcome<?>>> topUpTogether(List<UserId> users) {
    return runAsGroup(users.stream().map(this::topUp).collect(Collectors.toList()));
  }

  private List<Thread> threads() {
    return harness.store().observedGroups().stream().map(ObservedGroup::thread).distinct().toList();
  }

  @Test
  void singleCommandRunsImmediatelyOnCommitThread() {
    List<UserId> users = users(3);
    users.forEach(user -> assertThat(topUp(user).get().isAccepted()).isTrue());
    assertThat(userIdsByGroup()).isEqualTo(ids(users).stream().map(List::of).toList());
    assertThat(threads()).hasSize(1).doesNotContain(Thread.currentThread());
  }

  @Test
  void queuedCommandsAreCommittedInOneTransaction() {
    List<UserId> users = users(5);
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether(users);
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(userIdsByGroup()).as("users by group").containsExactly(ids(users));
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }

  @Test
  void groupDoesNotExceedRowLimit() {
    harness = open(Grouping.of(1, 2 * ROWS_PER_TOP_UP), builder -> builder);
    List<UserId> users = users(6);
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether(users);
    assertThat(accepted(calls)).containsOnly(true);
    List<Long> ids = ids(users);
    assertThat(userIdsByGroup())
        .containsExactly(ids.subList(0, 2), ids.subList(2, 4), ids.subList(4, 6));
  }

  @Test
  void commandsAreNotGroupedIfGroupWouldBeOneRowOverLimit() {
    harness = open(Grouping.of(1, 2 * ROWS_PER_TOP_UP - 1), builder -> builder);
    List<UserId> users = users(2);
    assertThat(accepted(topUpTogether(users))).containsOnly(true);
    assertThat(userIdsByGroup()).isEqualTo(ids(users).stream().map(List::of).toList());
  }

  @Test
  void commandAboveRowLimitRunsAlone() {
    harness = open(Grouping.of(1, 2 * ROWS_PER_TOP_UP), builder -> builder);
    List<UserId> users = users(4);
    Checkout cart = Checkout.by(users.get(1));
    for (int i = 0; i < 5; i++) {
      cart = cart.item(option(0, 1), 1);
    }
    List<BackgroundCall<Outcome<?>>> calls =
        runAsGroup(topUp(users.get(0)), checkout(cart), topUp(users.get(2)), topUp(users.get(3)));
    assertThat(accepted(calls)).containsOnly(true);
    List<Long> ids = ids(users);
    assertThat(userIdsByGroup())
        .as("users by group; a checkout yields to the other commands")
        .containsExactly(List.of(ids.get(0), ids.get(2)), ids.subList(3, 4), ids.subList(1, 2));
  }

  @Test
  void thirdGroupWaitsWhileBothCommitThreadsAreBusy() {
    harness = open(Grouping.of(2, 1_000), builder -> builder);
    List<UserId> users = users(3);
    CommitThreadGate gate = harness.blockAt(Step.READ);
    BackgroundCall<Outcome<?>> first = harness.start(topUp(users.get(0)));
    gate.awaitBlocked(1);
    BackgroundCall<Outcome<?>> second = harness.start(topUp(users.get(1)));
    gate.awaitBlocked(1);
    BackgroundCall<Outcome<?>> third = harness.queue(topUp(users.get(2)));
    assertThat(third.isQueued()).as("whether the third waits for a commit thread").isTrue();
    gate.releaseOne();
    gate.awaitBlocked(1);
    assertThat(first.isDone() && second.isDone()).as("one of the two is still held").isFalse();
    gate.releaseAll();
    assertThat(accepted(List.of(first, second, third))).containsOnly(true);
    assertThat(harness.store().observedGroups()).hasSize(3);
  }

  /**
   * This case is an exception: while commits are fast, the engine does not use an extra commit
   * thread for a single command.
   */
  @Test
  void idleCommitThreadTakesCommandWhileOtherThreadIsBlocked() {
    harness = open(Grouping.of(2, 1_000), builder -> builder);
    List<UserId> users = users(8);
    CommitThreadGate gate = harness.blockAt(Step.READ);
    List<BackgroundCall<Outcome<?>>> calls = new ArrayList<>();
    for (UserId first : users.subList(0, 2)) {
      calls.add(harness.start(topUp(first)));
      gate.awaitBlocked(1);
    }
    var busy = new CommitThreadGate();
    harness
        .store()
        .at(
            Step.COMMIT,
            group -> {
              if (group.users().size() == 5) {
                busy.accept(group);
              }
            });
    users.subList(2, 7).forEach(user -> calls.add(harness.queue(topUp(user))));
    gate.releaseAll();
    busy.awaitBlocked(1);
    assertThat(harness.start(topUp(users.get(7))).result().isAccepted()).isTrue();
    assertThat(calls.get(6).isDone()).as("whether the blocked commit thread is done").isFalse();
    busy.releaseAll();
    assertThat(accepted(calls)).containsOnly(true);
  }

  /** A commit thread that has finished a group must be marked as available exactly once. */
  @Test
  void commitThreadsAreNeitherLeakedNorDuplicated() {
    for (int round = 0; round < 3; round++) {
      assertThat(accepted(topUpTogether(users(2)))).containsOnly(true);
      assertThat(userIdsByGroup()).as("groups in round %d", round).hasSize(1);
    }
  }

  @Test
  void callsWaitForGroupCommitWhetherAcceptedOrRejected() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 1);
    CommitThreadGate gate = harness.blockCommitThread();
    CommitThreadGate commit = harness.blockAt(Step.COMMIT);
    List<BackgroundCall<Outcome<?>>> calls = new ArrayList<>();
    calls.add(harness.queue(topUp(ada)));
    calls.add(harness.queue(checkout(cart(ada, red, 1))));
    calls.add(harness.queue(checkout(cart(ada, red, 1))));
    CompletableFuture<Outcome<Order>> async =
        harness.engine().orders().checkoutAsync(cart(ada, red, 1)).toCompletableFuture();
    gate.releaseAll();
    commit.awaitBlocked(1);
    Stream<CompletableFuture<?>> answers =
        Stream.concat(calls.stream().map(BackgroundCall::future), Stream.of(async));
    assertThat(anyCompletesQuickly(answers))
        .as("whether one is answered before the commit")
        .isFalse();
    commit.releaseAll();
    assertThat(accepted(calls)).containsExactly(true, true, false);
    assertThat(get(async).isAccepted()).isFalse();
    assertThat(harness.store().observedGroups()).hasSize(1);
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDERS)).hasSize(1);
  }

  @Test
  void resultsAreDeliveredWhileNextGroupIsRunning() {
    harness = open(Grouping.of(1, ROWS_PER_TOP_UP), builder -> builder);
    List<UserId> users = users(2);
    CommitThreadGate gate = harness.blockCommitThread();
    BackgroundCall<Outcome<?>> first = harness.queue(topUp(users.get(0)));
    BackgroundCall<Outcome<?>> second = harness.queue(topUp(users.get(1)));
    CommitThreadGate next = harness.blockAt(Step.COMMIT);
    gate.releaseAll();
    next.awaitBlocked(1);
    next.releaseOne();
    next.awaitBlocked(1);
    assertThat(first.result().isAccepted()).isTrue();
    assertThat(second.isDone()).as("whether the second is answered before its commit").isFalse();
    next.releaseAll();
    assertThat(second.result().isAccepted()).isTrue();
  }

  @Test
  void interruptedCallerGetsResultAndKeepsInterruptFlag() {
    List<UserId> users = users(2);
    CommitThreadGate gate = harness.blockCommitThread();
    List<BackgroundCall<Outcome<?>>> calls =
        List.of(harness.queue(topUp(users.get(0))), harness.queue(topUp(users.get(1))));
    calls.forEach(call -> call.thread().interrupt());
    calls.forEach(BackgroundCall::awaitInterruptSeen);
    assertThat(calls).as("calls that still wait").noneMatch(BackgroundCall::isDone);
    gate.releaseAll();
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(calls).as("flags on return").allMatch(BackgroundCall::isInterrupted);
    assertThat(harness.store().observedGroups()).hasSize(1);
  }

  @Test
  void interruptDoesNotAffectRunningGroup() {
    List<UserId> users = users(3);
    CommitThreadGate gate = harness.blockCommitThread();
    List<BackgroundCall<Outcome<?>>> calls =
        users.stream().map(u -> harness.queue(topUp(u))).toList();
    CommitThreadGate read = harness.blockAt(Step.READ);
    gate.releaseAll();
    read.awaitBlocked(1);
    calls.get(0).thread().interrupt();
    read.releaseAll();
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(calls.stream().map(BackgroundCall::isInterrupted))
        .containsExactly(true, false, false);
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }
}
