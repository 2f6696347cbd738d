package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.StagedStore.Seen;
import io.orderingengine.contract.StagedStore.Step;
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
import org.junit.jupiter.api.Test;

/** Tests how a failing group is retried or split, and which result each of its commands gets. */
public abstract class GroupFailuresContract extends GroupContract {
  private static final int MEMBERS = 16;

  /** The size of each part when the group is split into eight parts. */
  private static final int PAIR = MEMBERS / 8;

  private static final int MAX_RUNS = 100;

  /**
   * The expected sequence of group sizes when the member at index 5 fails every group that contains
   * it: the whole group is split into pairs, and the third pair into single commands.
   */
  private static final Integer[] FIFTH_ALONE = {16, 2, 2, 2, 1, 1, 2, 2, 2, 2, 2};

  /** The group's members. Each user's command tops up that user's balance by one. */
  private List<UserId> users;

  private List<Calling<Outcome<?>>> topUpTogether() {
    return topUpTogether(users(MEMBERS));
  }

  private List<Calling<Outcome<?>>> topUpTogether(List<UserId> members) {
    users = members;
    Hold lane = groups.takeLane();
    List<Calling<Outcome<?>>> calls =
        users.stream().map(user -> groups.queue(topUp(user))).toList();
    lane.letGo();
    return calls;
  }

  private List<Calling<Outcome<?>>> topUpWhere(Step step, Consumer<Seen> fault) {
    groups.staged().at(step, fault);
    List<Calling<Outcome<?>>> calls = topUpTogether();
    calls.forEach(Calling::failure);
    return calls;
  }

  /**
   * Returns a fault that throws the first {@code times} times that the whole, unsplit group runs.
   */
  private static Consumer<Seen> failing(int times, Supplier<? extends Throwable> failure) {
    Consumer<Seen> failing = StagedStore.failing(times, failure);
    return group -> {
      if (group.users().size() == MEMBERS) {
        failing.accept(group);
      }
    };
  }

  private List<Integer> sizesSeen() {
    return groupsSeen().stream().map(List::size).toList();
  }

  private void assertToppedUp(List<Calling<Outcome<?>>> calls) {
    assertThat(accepted(calls)).containsOnly(true);
    users.forEach(user -> assertThat(balance(user)).isEqualTo(1));
  }

  /**
   * Asserts that all calls failed with the given exception, that no balance changed, and that the
   * commit thread still works.
   */
  private void assertAllFail(
      List<Calling<Outcome<?>>> calls, Class<? extends Throwable> failure, String message) {
    assertThat(calls)
        .allSatisfy(call -> assertThat(call.failure()).isInstanceOf(failure).hasMessage(message));
    users.forEach(user -> assertThat(balance(user)).isZero());
    assertLaneWorks();
  }

  private void assertRunAgain(Step step) {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(step, failing(2, () -> new StoreConflictException("planted")));
    assertToppedUp(calls);
    assertThat(sizesSeen()).containsExactly(MEMBERS, MEMBERS, MEMBERS);
  }

  @Test
  void conflictRetriesWholeGroup() {
    assertRunAgain(Step.READ);
    assertRunAgain(Step.COMMIT);
  }

  /**
   * The first accepted command makes the engine reserve ids while the group is still being decided.
   */
  @Test
  void conflictDuringIdReservationRetriesWholeGroup() {
    assertRunAgain(Step.RESERVE);
  }

  @Test
  void failedIdReservationFailsCommandsWithStoreException() {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.RESERVE, StagedStore.failing(1_000, () -> new StoreException("planted")));
    groups.staged().at(Step.RESERVE, any -> {});
    assertAllFail(calls, StoreException.class, "planted");
  }

  /** The top-up has committed. If it were reported as failed, the caller would repeat it. */
  @Test
  void failedResultReadAfterCommitGivesUnknownOutcome() {
    for (Grouping grouping : List.of(ONE_LANE, Grouping.none())) {
      groups = open(grouping, builder -> builder);
      UserId user = user(0);
      groups.staged().beforeQueries(() -> StagedStore.fail(new StoreException("planted")));
      assertThatThrownBy(() -> topUp(user).get())
          .as("grouping: %s", grouping)
          .isInstanceOf(OutcomeUnknownException.class);
      assertThat(balance(user)).isEqualTo(1);
    }
  }

  /**
   * Returns {@code failure} after unparking the current thread, so that the backoff before the
   * retry ends immediately.
   */
  private static Throwable atOnce(Throwable failure) {
    LockSupport.unpark(Thread.currentThread());
    return failure;
  }

  @Test
  void conflictingGroupIsTriedAtMostHundredTimes() {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.READ, failing(1_000, () -> atOnce(new StoreConflictException("planted"))));
    assertThat(sizesSeen()).hasSize(MAX_RUNS).containsOnly(MEMBERS);
    assertAllFail(calls, StoreConflictException.class, "planted");
  }

  /**
   * Injects a fault at {@code step} into every group that contains the member. Asserts that only
   * this member fails, and that the groups had the given sizes.
   */
  private void assertOneFails(
      Step step, int member, Supplier<? extends Throwable> failure, Integer... sizes) {
    Consumer<Seen> refusing = StagedStore.failing(1_000, failure);
    List<Calling<Outcome<?>>> calls =
        topUpWhere(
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
    assertThat(sizesSeen()).as("members by group").containsExactly(sizes);
    groups.staged().at(step, any -> {});
    assertLaneWorks();
  }

  @Test
  void splittingIsolatesCommandWhoseCommitFails() {
    assertOneFails(Step.COMMIT, 5, () -> new StoreException("planted"), FIFTH_ALONE);
  }

  @Test
  void splittingIsolatesFailingFirstCommand() {
    assertOneFails(
        Step.COMMIT, 0, () -> new StoreException("planted"), 16, 2, 1, 1, 2, 2, 2, 2, 2, 2, 2);
  }

  /**
   * A group that contains the failing member is tried twice before it is split. The member then
   * runs alone up to the retry limit, like any command whose guard keeps failing.
   */
  @Test
  void splittingIsolatesCommandWhoseGuardAlwaysFails() {
    Stream<Integer> groups = Stream.of(16, 16, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1);
    Stream<Integer> alone = Stream.generate(() -> 1).limit(MAX_RUNS);
    assertOneFails(
        Step.COMMIT,
        MEMBERS - 1,
        () -> atOnce(new StoreGuardException("planted")),
        Stream.concat(groups, alone).toArray(Integer[]::new));
  }

  private void assertGuardFails(int times, Integer... sizes) {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.COMMIT, failing(times, () -> new StoreGuardException("planted")));
    assertToppedUp(calls);
    assertThat(sizesSeen()).containsExactly(sizes);
  }

  /**
   * A failed guard means that another transaction committed first, so the group reads and decides
   * again.
   */
  @Test
  void firstGuardFailureRetriesWholeGroup() {
    assertGuardFails(1, MEMBERS, MEMBERS);
  }

  @Test
  void secondGuardFailureSplitsGroup() {
    assertGuardFails(2, 16, 16, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  /** A single command that requests invalid rows can make the read fail for its whole group. */
  @Test
  void splittingIsolatesCommandWhoseReadFails() {
    assertOneFails(Step.READ, 5, () -> new StoreException("planted"), FIFTH_ALONE);
  }

  /** The timeout does not identify a row, so any member could be the cause. */
  @Test
  void commitTimeoutSplitsGroup() {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.COMMIT, failing(1, () -> new StoreTimeoutException("planted")));
    assertToppedUp(calls);
    assertThat(sizesSeen()).containsExactly(16, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  /**
   * Simulates waiting for a unique key that another transaction has inserted but not yet committed.
   */
  @Test
  void commandBlockedByUnidentifiedLockIsRetriedAlone() {
    List<UserId> members = users(MEMBERS);
    long patient = members.get(5).value();
    Consumer<Seen> timeouts = StagedStore.failing(4, () -> new StoreTimeoutException("planted"));
    groups
        .staged()
        .at(
            Step.COMMIT,
            group -> {
              if (group.users().contains(patient)) {
                timeouts.accept(group);
              }
            });
    List<Calling<Outcome<?>>> calls = topUpTogether(members);
    assertToppedUp(calls);
    assertThat(sizesSeen()).startsWith(FIFTH_ALONE).endsWith(2, 1, 1);
  }

  @Test
  void lockedRowDelaysOnlyCommandsThatNeedIt() {
    List<UserId> members = users(MEMBERS);
    UserId wanted = members.get(5);
    groups.staged().holdBalances(RowIds.of(wanted.value()));
    List<Calling<Outcome<?>>> calls = topUpTogether(members);
    List<Calling<Outcome<?>>> others = new ArrayList<>(calls);
    Calling<Outcome<?>> delayed = others.remove(5);
    assertThat(accepted(others)).containsOnly(true);
    assertThat(sizesSeen()).as("members by group").startsWith(MEMBERS, MEMBERS);
    assertThat(accepted(List.of(groups.start(topUp(users.get(0)))))).containsOnly(true);
    assertThat(delayed.isDone()).as("whether it is answered while its row is held").isFalse();
    groups.staged().holdBalances(RowIds.none());
    assertThat(delayed.told().isAccepted()).isTrue();
    assertThat(balance(wanted)).isEqualTo(1);
  }

  @Test
  void commandWaitingForLockedRowTimesOut() {
    groups = open(ONE_LANE, builder -> builder.commandTimeout(Duration.ofMillis(300)));
    UserId ada = user(0);
    groups.staged().holdBalances(RowIds.of(ada.value()));
    CompletionStage<Outcome<Order>> async =
        groups.engine().orders().checkoutAsync(cart(ada, option(0, 1), 1));
    assertThat(groups.start(topUp(ada)).failure())
        .isInstanceOf(StoreTimeoutException.class)
        .hasRootCauseMessage("planted: a balance is held");
    assertThat(failure(async)).isInstanceOf(StoreTimeoutException.class);
    assertThat(balance(ada)).isZero();
  }

  @Test
  void unexpectedStoreExceptionFailsWholeGroup() {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.COMMIT, failing(1, () -> new IllegalStateException("planted")));
    assertThat(sizesSeen()).containsExactly(MEMBERS);
    assertAllFail(calls, IllegalStateException.class, "planted");
  }

  @Test
  void unknownOutcomeIsReportedToAllCallersWithoutRetry() {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(Step.END, failing(1, () -> new OutcomeUnknownException("planted", null)));
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThat(call.failure())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasMessage("planted"));
    users.forEach(user -> assertThat(balance(user)).as("topped up once").isEqualTo(1));
    assertThat(sizesSeen()).containsExactly(MEMBERS);
    assertLaneWorks();
  }

  private void assertErrorLeavesTheOutcomeUnknown(Step step) {
    List<Calling<Outcome<?>>> calls =
        topUpWhere(step, failing(1, () -> new LinkageError("planted")));
    assertThat(calls)
        .allSatisfy(
            call ->
                assertThat(call.failure())
                    .isInstanceOf(OutcomeUnknownException.class)
                    .hasRootCauseMessage("planted"));
    users.forEach(user -> assertThat(balance(user)).isZero());
    assertThat(sizesSeen()).containsExactly(MEMBERS);
    assertLaneWorks();
  }

  @Test
  void errorThrownByStoreGivesUnknownOutcome() {
    assertErrorLeavesTheOutcomeUnknown(Step.READ);
    assertErrorLeavesTheOutcomeUnknown(Step.COMMIT);
  }

  /** After a split, the commands in parts that have already committed must still report success. */
  @Test
  void errorAfterSplitDoesNotAffectCommittedParts() {
    groups
        .staged()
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
    List<Calling<Outcome<?>>> calls = topUpTogether();
    for (int i = 0; i < MEMBERS; i++) {
      boolean committed = i < MEMBERS - PAIR;
      assertThat(calls.get(i).failure() == null).as("member %d", i).isEqualTo(committed);
      assertThat(balance(users.get(i))).isEqualTo(committed ? 1 : 0);
    }
    assertThat(calls.get(MEMBERS - 1).failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  // Random faults

  private static final int CALLERS = 32;
  private static final int CALLS = 6;
  private static final int FAULTS = 60;

  /**
   * Returns a fault injector that fails half of all groups at random, until the shared budget
   * {@code left} is used up.
   */
  private static Consumer<Seen> storm(
      long seed, AtomicInteger left, List<Supplier<? extends Throwable>> faults) {
    var random = new Random(seed);
    return group -> {
      int next;
      synchronized (random) {
        next = random.nextInt(2 * faults.size());
      }
      if (next < faults.size() && left.getAndDecrement() > 0) {
        StagedStore.fail(faults.get(next).get());
      }
    };
  }

  /** The outcome or exception of one call made under random faults. */
  private record CallResult(UserId user, String key, Outcome<?> outcome, Throwable failure) {}

  @Test
  void resultsMatchStoredOrdersUnderRandomFaults() {
    groups = open(Grouping.of(2, 60), builder -> builder);
    ProductOptionId red = option(1, 100);
    List<UserId> buyers = IntStream.range(0, CALLERS).mapToObj(i -> user(4)).toList();
    var left = new AtomicInteger(FAULTS);
    groups
        .staged()
        .at(
            Step.READ,
            storm(
                1,
                left,
                List.of(
                    () -> new StoreConflictException("planted"),
                    () -> new StoreTimeoutException("planted"))));
    groups
        .staged()
        .at(
            Step.COMMIT,
            storm(
                2,
                left,
                List.of(
                    () -> new StoreConflictException("planted"),
                    () -> new StoreGuardException("planted"),
                    () -> new StoreException("planted"),
                    () -> new IllegalStateException("planted"),
                    () -> new LinkageError("planted"))));
    groups
        .staged()
        .at(Step.END, storm(3, left, List.of(() -> new OutcomeUnknownException("planted", null))));
    var answers = new AtomicInteger();
    List<CallResult> told =
        Crowd.of(CALLERS, i -> buy(buyers.get(i), red, answers)).stream()
            .flatMap(List::stream)
            .toList();
    assertThat(left.get()).as("faults left").isLessThan(FAULTS / 2);
    assertThat(answers).as("answers").hasValue(CALLERS * CALLS);
    told.forEach(this::assertAsTold);
    long sold = 100 - stock(red);
    assertThat(told.stream().filter(call -> call.outcome != null && call.outcome.isAccepted()))
        .as("accepted, of %d sold", sold)
        .hasSizeLessThanOrEqualTo((int) sold)
        .isNotEmpty();
    assertThat(told.stream().filter(call -> call.failure != null)).as("failed").isNotEmpty();
  }

  private List<CallResult> buy(UserId user, ProductOptionId option, AtomicInteger answers) {
    List<CallResult> told = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      String key = "k" + i;
      Checkout cart = cart(user, option, 1);
      try {
        Outcome<?> outcome =
            i % 2 == 0
                ? groups.engine().orders().checkout(cart, key)
                : get(
                    groups
                        .engine()
                        .orders()
                        .checkoutAsync(cart, key)
                        .whenComplete((order, thrown) -> answers.incrementAndGet()));
        told.add(new CallResult(user, key, outcome, null));
      } catch (RuntimeException | LinkageError failure) {
        told.add(new CallResult(user, key, null, failure));
      }
      if (i % 2 == 0) {
        answers.incrementAndGet();
      }
    }
    return told;
  }

  private void assertAsTold(CallResult call) {
    boolean exists = engine.orders().forUser(call.user).findByKey(call.key).isPresent();
    if (call.outcome != null) {
      assertThat(exists).as("order of %s", call).isEqualTo(call.outcome.isAccepted());
    } else if (!(call.failure instanceof OutcomeUnknownException)) {
      assertThat(call.failure).hasMessage("planted");
      assertThat(exists).as("order of %s", call).isFalse();
    }
  }

  @Test
  void eachCallerGetsOwnExceptionWithItsStackTrace() {
    var cause = new IllegalStateException("the disk is full");
    var shared = new StoreException("the commit failed", cause);
    List<Throwable> failures =
        topUpWhere(Step.COMMIT, StagedStore.failing(MAX_RUNS, () -> shared)).stream()
            .map(Calling::failure)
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
