package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.StagedStore.Seen;
import io.orderingengine.contract.StagedStore.Step;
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
import org.junit.jupiter.api.Test;

/** Tests which commands share a commit, and when their callers get their results. */
public abstract class GroupsContract extends GroupContract {
  private List<Calling<Outcome<?>>> topUpTogether(List<UserId> users) {
    return together(users.stream().map(this::topUp).collect(Collectors.toList()));
  }

  private List<Thread> threads() {
    return groups.staged().seen().stream().map(Seen::thread).distinct().toList();
  }

  @Test
  void singleCommandRunsImmediatelyOnCommitThread() {
    List<UserId> users = users(3);
    users.forEach(user -> assertThat(topUp(user).get().isAccepted()).isTrue());
    assertThat(groupsSeen()).isEqualTo(ids(users).stream().map(List::of).toList());
    assertThat(threads()).hasSize(1).doesNotContain(Thread.currentThread());
  }

  @Test
  void commandsQueuedBehindBusyCommitThreadShareOneTransaction() {
    List<UserId> users = users(5);
    List<Calling<Outcome<?>>> calls = topUpTogether(users);
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(groupsSeen()).as("users by group").containsExactly(ids(users));
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }

  @Test
  void groupDoesNotExceedRowLimit() {
    groups = open(Grouping.of(1, 2 * ROWS_OF_A_TOP_UP), builder -> builder);
    List<UserId> users = users(6);
    List<Calling<Outcome<?>>> calls = topUpTogether(users);
    assertThat(accepted(calls)).containsOnly(true);
    List<Long> ids = ids(users);
    assertThat(groupsSeen())
        .containsExactly(ids.subList(0, 2), ids.subList(2, 4), ids.subList(4, 6));
  }

  @Test
  void commandsThatExceedTheRowLimitByOneAreNotGrouped() {
    groups = open(Grouping.of(1, 2 * ROWS_OF_A_TOP_UP - 1), builder -> builder);
    List<UserId> users = users(2);
    assertThat(accepted(topUpTogether(users))).containsOnly(true);
    assertThat(groupsSeen()).isEqualTo(ids(users).stream().map(List::of).toList());
  }

  @Test
  void commandAboveRowLimitRunsAlone() {
    groups = open(Grouping.of(1, 2 * ROWS_OF_A_TOP_UP), builder -> builder);
    List<UserId> users = users(4);
    Checkout cart = Checkout.by(users.get(1));
    for (int i = 0; i < 5; i++) {
      cart = cart.item(option(0, 1), 1);
    }
    List<Calling<Outcome<?>>> calls =
        together(topUp(users.get(0)), checkout(cart), topUp(users.get(2)), topUp(users.get(3)));
    assertThat(accepted(calls)).containsOnly(true);
    List<Long> ids = ids(users);
    assertThat(groupsSeen())
        .containsExactly(ids.subList(0, 1), ids.subList(1, 2), ids.subList(2, 4));
  }

  @Test
  void twoCommitThreadsRunTwoGroupsWhileThirdWaits() {
    groups = open(Grouping.of(2, 1_000), builder -> builder);
    List<UserId> users = users(3);
    Hold lanes = groups.holdAt(Step.READ);
    Calling<Outcome<?>> first = groups.start(topUp(users.get(0)));
    lanes.awaitHeld(1);
    Calling<Outcome<?>> second = groups.start(topUp(users.get(1)));
    lanes.awaitHeld(1);
    Calling<Outcome<?>> third = groups.queue(topUp(users.get(2)));
    assertThat(third.isQueued()).as("whether the third waits for a lane").isTrue();
    lanes.letOneGo();
    lanes.awaitHeld(1);
    assertThat(first.isDone() && second.isDone()).as("one of the two is still held").isFalse();
    lanes.letGo();
    assertThat(accepted(List.of(first, second, third))).containsOnly(true);
    assertThat(groups.staged().seen()).hasSize(3);
  }

  /** While commits are fast, a single command would normally not get a commit thread of its own. */
  @Test
  void idleCommitThreadTakesCommandWhileOtherThreadIsBlocked() {
    groups = open(Grouping.of(2, 1_000), builder -> builder);
    List<UserId> users = users(8);
    Hold lanes = groups.holdAt(Step.READ);
    List<Calling<Outcome<?>>> calls = new ArrayList<>();
    for (UserId first : users.subList(0, 2)) {
      calls.add(groups.start(topUp(first)));
      lanes.awaitHeld(1);
    }
    var busy = new Hold();
    groups
        .staged()
        .at(
            Step.COMMIT,
            group -> {
              if (group.users().size() == 5) {
                busy.accept(group);
              }
            });
    users.subList(2, 7).forEach(user -> calls.add(groups.queue(topUp(user))));
    lanes.letGo();
    busy.awaitHeld(1);
    assertThat(groups.start(topUp(users.get(7))).told().isAccepted()).isTrue();
    assertThat(calls.get(6).isDone()).as("whether the busy lane is done").isFalse();
    busy.letGo();
    assertThat(accepted(calls)).containsOnly(true);
  }

  /** A released commit thread must become available again exactly once. */
  @Test
  void commitThreadsAreNeitherLeakedNorDuplicated() {
    for (int round = 0; round < 3; round++) {
      assertThat(accepted(topUpTogether(users(2)))).containsOnly(true);
      assertThat(groupsSeen()).as("groups in round %d", round).hasSize(1);
    }
  }

  @Test
  void noCallReturnsBeforeTheCommitEvenIfRejected() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 1);
    Hold lane = groups.takeLane();
    Hold commit = groups.holdAt(Step.COMMIT);
    List<Calling<Outcome<?>>> calls = new ArrayList<>();
    calls.add(groups.queue(topUp(ada)));
    calls.add(groups.queue(checkout(cart(ada, red, 1))));
    calls.add(groups.queue(checkout(cart(ada, red, 1))));
    CompletableFuture<Outcome<Order>> async =
        groups.engine().orders().checkoutAsync(cart(ada, red, 1)).toCompletableFuture();
    lane.letGo();
    commit.awaitHeld(1);
    Stream<CompletableFuture<?>> answers =
        Stream.concat(calls.stream().map(Calling::answer), Stream.of(async));
    assertThat(oneEndsInAMoment(answers)).as("whether one is answered before the commit").isFalse();
    commit.letGo();
    assertThat(accepted(calls)).containsExactly(true, true, false);
    assertThat(get(async).isAccepted()).isFalse();
    assertThat(groups.staged().seen()).hasSize(1);
    assertThat(Conservation.rows(store.queries(), Table.ORDERS)).hasSize(1);
  }

  @Test
  void groupResultsAreDeliveredWhileNextGroupRuns() {
    groups = open(Grouping.of(1, ROWS_OF_A_TOP_UP), builder -> builder);
    List<UserId> users = users(2);
    Hold lane = groups.takeLane();
    Calling<Outcome<?>> first = groups.queue(topUp(users.get(0)));
    Calling<Outcome<?>> second = groups.queue(topUp(users.get(1)));
    Hold next = groups.holdAt(Step.COMMIT);
    lane.letGo();
    next.awaitHeld(1);
    next.letOneGo();
    next.awaitHeld(1);
    assertThat(first.told().isAccepted()).isTrue();
    assertThat(second.isDone()).as("whether the second is answered before its commit").isFalse();
    next.letGo();
    assertThat(second.told().isAccepted()).isTrue();
  }

  @Test
  void interruptedCallerGetsResultAndKeepsInterruptFlag() {
    List<UserId> users = users(2);
    Hold lane = groups.takeLane();
    List<Calling<Outcome<?>>> calls =
        List.of(groups.queue(topUp(users.get(0))), groups.queue(topUp(users.get(1))));
    calls.forEach(call -> call.thread().interrupt());
    calls.forEach(Calling::awaitInterruptSeen);
    assertThat(calls).as("calls that still wait").noneMatch(Calling::isDone);
    lane.letGo();
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(calls).as("flags on return").allMatch(Calling::isInterrupted);
    assertThat(groups.staged().seen()).hasSize(1);
  }

  @Test
  void interruptDoesNotAffectRunningGroup() {
    List<UserId> users = users(3);
    Hold lane = groups.takeLane();
    List<Calling<Outcome<?>>> calls = users.stream().map(u -> groups.queue(topUp(u))).toList();
    Hold read = groups.holdAt(Step.READ);
    lane.letGo();
    read.awaitHeld(1);
    calls.get(0).thread().interrupt();
    read.letGo();
    assertThat(accepted(calls)).containsOnly(true);
    assertThat(calls.stream().map(Calling::isInterrupted)).containsExactly(true, false, false);
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }
}
