package io.orderingengine.contract.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.groups.GroupInterceptingStore.ObservedGroup;
import io.orderingengine.contract.groups.GroupInterceptingStore.Step;
import io.orderingengine.contract.support.BackgroundCall;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a failing group is retried or split, and which result each of its commands gets. */
abstract class GroupFailuresContract extends AbstractGroupContract {
  private static final int MEMBERS = 16;

  /** The number of commands in each subgroup after the group is split into eight subgroups. */
  private static final int PAIR = MEMBERS / 8;

  private static final int MAX_RUNS = 100;

  /**
   * The expected group sizes, in order, if the command at index 5 always fails. The whole group is
   * split into pairs, and then the third pair is split into single commands.
   */
  private static final Integer[] SIZES_WHEN_INDEX_5_FAILS = {16, 2, 2, 2, 1, 1, 2, 2, 2, 2, 2};

  /** One user for each command in the group. Each command adds 1 to its user's balance. */
  private List<UserId> users;

  private List<BackgroundCall<Outcome<?>>> topUpTogether() {
    return topUpTogether(users(MEMBERS));
  }

  private List<BackgroundCall<Outcome<?>>> topUpTogether(List<UserId> members) {
    users = members;
    CommitThreadGate gate = harness.blockCommitThread();
    List<BackgroundCall<Outcome<?>>> calls =
        users.stream().map(user -> harness.queue(topUp(user))).toList();
    gate.releaseAll();
    return calls;
  }

  private List<BackgroundCall<Outcome<?>>> topUpWithFault(
      Step step, Consumer<ObservedGroup> fault) {
    harness.store().at(step, fault);
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether();
    calls.forEach(BackgroundCall::failure);
    return calls;
  }

  /** Returns a fault that makes the unsplit group fail on its first {@code times} attempts. */
  private static Consumer<ObservedGroup> failing(int times, Supplier<? extends Throwable> failure) {
    Consumer<ObservedGroup> failing = GroupInterceptingStore.failing(times, failure);
    return group -> {
      if (group.users().size() == MEMBERS) {
        failing.accept(group);
      }
    };
  }

  private List<Integer> groupSizes() {
    return userIdsByGroup().stream().map(List::size).toList();
  }

  private void assertToppedUp(List<BackgroundCall<Outcome<?>>> calls) {
    assertThat(accepted(calls)).containsOnly(true);
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }

  /**
   * Asserts that all calls failed with the given exception, that no balance changed, and that the
   * commit thread still works.
   */
  private void assertAllFail(
      List<BackgroundCall<Outcome<?>>> calls, Class<? extends Throwable> failure, String message) {
    assertThat(calls)
        .allSatisfy(call -> assertThat(call.failure()).isInstanceOf(failure).hasMessage(message));
    users.forEach(user -> assertThat(balance(user)).isZero());
    assertCommitThreadWorks();
  }

  private void assertRunAgain(Step step) {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(step, failing(2, () -> new StoreConflictException("planted")));
    assertToppedUp(calls);
    assertThat(groupSizes()).containsExactly(MEMBERS, MEMBERS, MEMBERS);
  }

  @Test
  void wholeGroupIsRetriedAfterConflict() {
    assertRunAgain(Step.READ);
    assertRunAgain(Step.COMMIT);
  }

  /**
   * The first accepted command makes the engine reserve ids before it has processed the rest of the
   * group.
   */
  @Test
  void wholeGroupIsRetriedAfterConflictInIdReservation() {
    assertRunAgain(Step.RESERVE);
  }

  @Test
  void commandsThrowStoreExceptionWhenIdReservationFails() {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(
            Step.RESERVE,
            GroupInterceptingStore.failing(1_000, () -> new StoreException("planted")));
    harness.store().at(Step.RESERVE, any -> {});
    assertAllFail(calls, StoreException.class, "planted");
  }

  /**
   * The top-up has committed. If the engine reported a failure, the caller would top up a second
   * time.
   */
  @Test
  void outcomeIsUnknownWhenResultCannotBeReadAfterCommit() {
    for (Grouping grouping : List.of(ONE_COMMIT_THREAD, Grouping.none())) {
      harness = open(grouping, builder -> builder);
      UserId user = user(0);
      GroupInterceptingStore intercepting = harness.store();
      Runnable fail = () -> GroupInterceptingStore.throwUnchecked(new StoreException("planted"));
      intercepting.at(GroupInterceptingStore.Step.END, group -> intercepting.beforeQueries(fail));
      assertThatThrownBy(() -> topUp(user).get())
          .as("grouping: %s", grouping)
          .isInstanceOf(OutcomeUnknownException.class);
      assertThat(balance(user)).isEqualTo(1);
    }
  }

  /**
   * Unparks the current thread, so that the next retry skips its backoff. Returns {@code failure}.
   */
  private static Throwable skipBackoff(Throwable failure) {
    LockSupport.unpark(Thread.currentThread());
    return failure;
  }

  @Test
  void conflictingGroupIsTriedAtMost100Times() {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(
            Step.READ, failing(1_000, () -> skipBackoff(new StoreConflictException("planted"))));
    assertThat(groupSizes()).hasSize(MAX_RUNS).containsOnly(MEMBERS);
    assertAllFail(calls, StoreConflictException.class, "planted");
  }

  /**
   * Injects a fault at {@code step} into every group that contains the command at index {@code
   * member}. Asserts that only this command fails, and that the groups had the given sizes.
   */
  private void assertOneFails(
      Step step, int member, Supplier<? extends Throwable> failure, Integer... sizes) {
    Consumer<ObservedGroup> refusing = GroupInterceptingStore.failing(1_000, failure);
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(
            step,
            group -> {
              if (group.users().contains(users.get(member).value())) {
                refusing.accept(group);
              }
            });
    for (int i = 0; i < MEMBERS; i++) {
      if (i == member) {
        assertThat(calls.get(i).failure()).isInstanceOf(failure.get().getClass());
      } else {
        assertThat(calls.get(i).failure()).as("member %d", i).isNull();
      }
      assertThat(balance(users.get(i))).isEqualTo(i == member ? 0 : 1);
    }
    assertThat(groupSizes()).as("members by group").containsExactly(sizes);
    harness.store().at(step, any -> {});
    assertCommitThreadWorks();
  }

  @Test
  void splittingIsolatesCommandWhoseCommitFails() {
    assertOneFails(Step.COMMIT, 5, () -> new StoreException("planted"), SIZES_WHEN_INDEX_5_FAILS);
  }

  @Test
  void splittingIsolatesFailingFirstCommand() {
    assertOneFails(
        Step.COMMIT, 0, () -> new StoreException("planted"), 16, 2, 1, 1, 2, 2, 2, 2, 2, 2, 2);
  }

  /**
   * Each group that contains the failing command is tried twice and then split. Once the command
   * runs alone, it is retried up to the normal retry limit.
   */
  @Test
  void splittingIsolatesCommandWhoseOptimisticCheckAlwaysFails() {
    Stream<Integer> groups = Stream.of(16, 16, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1);
    Stream<Integer> alone = Stream.generate(() -> 1).limit(MAX_RUNS);
    assertOneFails(
        Step.COMMIT,
        MEMBERS - 1,
        () -> skipBackoff(new StoreGuardException("planted")),
        Stream.concat(groups, alone).toArray(Integer[]::new));
  }

  private void assertGuardFails(int times, Integer... sizes) {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(Step.COMMIT, failing(times, () -> new StoreGuardException("planted")));
    assertToppedUp(calls);
    assertThat(groupSizes()).containsExactly(sizes);
  }

  /**
   * A failed optimistic check means that another transaction committed first, so the group rereads
   * its rows and runs again.
   */
  @Test
  void wholeGroupIsRetriedWhenOptimisticCheckFailsOnce() {
    assertGuardFails(1, MEMBERS, MEMBERS);
  }

  @Test
  void groupIsSplitWhenOptimisticCheckFailsTwice() {
    assertGuardFails(2, 16, 16, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  /** A single command that requests invalid rows can make the read fail for its whole group. */
  @Test
  void splittingIsolatesCommandWhoseReadFails() {
    assertOneFails(Step.READ, 5, () -> new StoreException("planted"), SIZES_WHEN_INDEX_5_FAILS);
  }

  /** The timeout does not identify a row, so any command in the group could be the cause. */
  @Test
  void groupIsSplitWhenCommitTimesOut() {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(Step.COMMIT, failing(1, () -> new StoreTimeoutException("planted")));
    assertToppedUp(calls);
    assertThat(groupSizes()).containsExactly(16, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  /**
   * Simulates a commit that waits because another transaction has inserted the same unique key and
   * has not committed yet.
   */
  @Test
  void commandIsRetriedAloneWhenBlockedByUnknownLock() {
    List<UserId> members = users(MEMBERS);
    long blockedUser = members.get(5).value();
    Consumer<ObservedGroup> timeouts =
        GroupInterceptingStore.failing(4, () -> new StoreTimeoutException("planted"));
    harness
        .store()
        .at(
            Step.COMMIT,
            group -> {
              if (group.users().contains(blockedUser)) {
                timeouts.accept(group);
              }
            });
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether(members);
    assertToppedUp(calls);
    assertThat(groupSizes()).startsWith(SIZES_WHEN_INDEX_5_FAILS).endsWith(2, 1, 1);
  }

  @Test
  void lockedRowDelaysOnlyCommandsThatNeedIt() {
    List<UserId> members = users(MEMBERS);
    UserId wanted = members.get(5);
    harness.store().lockBalances(RowIds.of(wanted.value()));
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether(members);
    List<BackgroundCall<Outcome<?>>> others = new ArrayList<>(calls);
    BackgroundCall<Outcome<?>> delayed = others.remove(5);
    assertThat(accepted(others)).containsOnly(true);
    assertThat(groupSizes()).as("members by group").startsWith(MEMBERS, MEMBERS);
    assertThat(accepted(List.of(harness.start(topUp(users.get(0)))))).containsOnly(true);
    assertThat(delayed.isDone()).as("whether it is answered while its row is held").isFalse();
    harness.store().lockBalances(RowIds.none());
    assertThat(delayed.result().isAccepted()).isTrue();
    assertThat(balance(wanted)).isEqualTo(1);
  }

  @Test
  void commandWaitingForLockedRowTimesOut() {
    harness = open(ONE_COMMIT_THREAD, builder -> builder.commandTimeout(Duration.ofMillis(300)));
    UserId ada = user(0);
    harness.store().lockBalances(RowIds.of(ada.value()));
    CompletionStage<Outcome<Order>> async =
        harness.engine().orders().checkoutAsync(cart(ada, option(0, 1), 1));
    assertThat(harness.start(topUp(ada)).failure())
        .isInstanceOf(StoreTimeoutException.class)
        .hasRootCauseMessage("planted: a balance is held");
    assertThat(failure(async)).isInstanceOf(StoreTimeoutException.class);
    assertThat(balance(ada)).isZero();
  }

  @Test
  void unexpectedStoreExceptionFailsWholeGroup() {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(Step.COMMIT, failing(1, () -> new IllegalStateException("planted")));
    assertThat(groupSizes()).containsExactly(MEMBERS);
    assertAllFail(calls, IllegalStateException.class, "planted");
  }

  @Test
  void unknownOutcomeIsReportedToAllCallersWithoutRetry() {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(Step.END, failing(1, () -> new OutcomeUnknownException("planted", null)));
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThat(call.failure())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessage("planted"));
    users.forEach(user -> assertThat(balance(user)).as("topped up once").isEqualTo(1));
    assertThat(groupSizes()).containsExactly(MEMBERS);
    assertCommitThreadWorks();
  }

  private void assertErrorLeavesTheOutcomeUnknown(Step step) {
    List<BackgroundCall<Outcome<?>>> calls =
        topUpWithFault(step, failing(1, () -> new LinkageError("planted")));
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThat(call.failure())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasRootCauseMessage("planted"));
    users.forEach(user -> assertThat(balance(user)).isZero());
    assertThat(groupSizes()).containsExactly(MEMBERS);
    assertCommitThreadWorks();
  }

  @Test
  void outcomeIsUnknownWhenStoreThrowsError() {
    assertErrorLeavesTheOutcomeUnknown(Step.READ);
    assertErrorLeavesTheOutcomeUnknown(Step.COMMIT);
  }

  /**
   * After a split, some subgroups commit before the error occurs. Their commands must still report
   * success.
   */
  @Test
  void committedSubgroupsAreUnaffectedByLaterError() {
    harness
        .store()
        .at(
            Step.COMMIT,
            group -> {
              if (group.users().size() == MEMBERS) {
                throw new StoreGuardException("planted");
              }
              if (group.users().contains(users.get(MEMBERS - 1).value())) {
                throw new LinkageError("planted");
              }
            });
    List<BackgroundCall<Outcome<?>>> calls = topUpTogether();
    for (int i = 0; i < MEMBERS; i++) {
      boolean committed = i < MEMBERS - PAIR;
      assertThat(calls.get(i).failure() == null).as("member %d", i).isEqualTo(committed);
      assertThat(balance(users.get(i))).isEqualTo(committed ? 1 : 0);
    }
    assertThat(calls.get(MEMBERS - 1).failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  // Tests with randomly injected faults

  private static final int CALLERS = 32;
  private static final int CALLS = 6;
  private static final int FAULTS = 60;

  /**
   * Returns a fault injector that fails half of all groups at random. It stops when {@code left},
   * the number of remaining faults, reaches zero.
   */
  private static Consumer<ObservedGroup> randomFaults(
      long seed, AtomicInteger left, List<Supplier<? extends Throwable>> faults) {
    var random = new Random(seed);
    return group -> {
      int next;
      synchronized (random) {
        next = random.nextInt(2 * faults.size());
      }
      if (next < faults.size() && left.getAndDecrement() > 0) {
        GroupInterceptingStore.throwUnchecked(faults.get(next).get());
      }
    };
  }

  /** The outcome or exception of one call made under random faults. */
  private record CallResult(UserId user, String key, Outcome<?> outcome, Throwable failure) {}

  @Test
  @Tag("storage")
  @Tag("everything")
  void resultsMatchStoredOrdersUnderRandomFaults() {
    harness = open(Grouping.of(2, 60), builder -> builder);
    ProductOptionId red = option(1, 100);
    List<UserId> buyers = IntStream.range(0, CALLERS).mapToObj(i -> user(4)).toList();
    var left = new AtomicInteger(FAULTS);
    harness
        .store()
        .at(
            Step.READ,
            randomFaults(
                1,
                left,
                List.of(
                    () -> new StoreConflictException("planted"),
                    () -> new StoreTimeoutException("planted"))));
    harness
        .store()
        .at(
            Step.COMMIT,
            randomFaults(
                2,
                left,
                List.of(
                    () -> new StoreConflictException("planted"),
                    () -> new StoreGuardException("planted"),
                    () -> new StoreException("planted"),
                    () -> new IllegalStateException("planted"),
                    () -> new LinkageError("planted"))));
    harness
        .store()
        .at(
            Step.END,
            randomFaults(3, left, List.of(() -> new OutcomeUnknownException("planted", null))));
    var completions = new AtomicInteger();
    List<CallResult> results =
        ConcurrentCallers.run(CALLERS, i -> buy(buyers.get(i), red, completions)).stream()
            .flatMap(List::stream)
            .toList();
    assertThat(left.get()).as("faults left").isLessThan(FAULTS / 2);
    assertThat(completions).as("answers").hasValue(CALLERS * CALLS);
    results.forEach(this::assertMatchesStore);
    long sold = 100 - stock(red);
    assertThat(results.stream().filter(call -> call.outcome != null && call.outcome.isAccepted()))
        .as("accepted, of %d sold", sold)
        .hasSizeLessThanOrEqualTo((int) sold)
        .isNotEmpty();
    assertThat(results.stream().filter(call -> call.failure != null)).as("failed").isNotEmpty();
  }

  private List<CallResult> buy(UserId user, ProductOptionId option, AtomicInteger completions) {
    List<CallResult> results = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      String key = "k" + i;
      Checkout cart = cart(user, option, 1);
      try {
        Outcome<?> outcome =
            i % 2 == 0
                ? harness.engine().orders().checkout(cart, key)
                : get(
                    harness
                        .engine()
                        .orders()
                        .checkoutAsync(cart, key)
                        .whenComplete((order, thrown) -> completions.incrementAndGet()));
        results.add(new CallResult(user, key, outcome, null));
      } catch (RuntimeException | LinkageError failure) {
        results.add(new CallResult(user, key, null, failure));
      }
      if (i % 2 == 0) {
        completions.incrementAndGet();
      }
    }
    return results;
  }

  private void assertMatchesStore(CallResult call) {
    boolean exists = engine.orders().forUser(call.user).findByKey(call.key).isPresent();
    if (call.outcome != null) {
      assertThat(exists).as("order of %s", call).isEqualTo(call.outcome.isAccepted());
    } else if (!(call.failure instanceof OutcomeUnknownException)) {
      assertThat(call.failure).hasMessage("planted");
      assertThat(exists).as("order of %s", call).isFalse();
    }
  }

  @Test
  void eachCallerGetsSeparateExceptionWithOwnStackTrace() {
    var cause = new IllegalStateException("the disk is full");
    var shared = new StoreException("the commit failed", cause);
    List<Throwable> failures =
        topUpWithFault(Step.COMMIT, GroupInterceptingStore.failing(MAX_RUNS, () -> shared)).stream()
            .map(BackgroundCall::failure)
            .toList();
    assertThat(failures)
        .doesNotHaveDuplicates()
        .allSatisfy(
            failure -> {
              assertThat(failure)
                  .isExactlyInstanceOf(StoreException.class)
                  .hasMessage("the commit failed")
                  .hasCause(cause);
              assertThat(failure.getStackTrace())
                  .startsWith(shared.getStackTrace())
                  .extracting(StackTraceElement::getMethodName)
                  .contains("topUp");
            });
  }
}
