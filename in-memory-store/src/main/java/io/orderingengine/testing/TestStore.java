package io.orderingengine.testing;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreUnavailableException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects failures and stalls into the store of a {@link TestShop}. Thread-safe.
 *
 * <p>Methods with a parameter {@code n} affect the nth read or commit from now, so {@code n = 1}
 * means the next read or the next commit. Reads and commits are counted separately:
 *
 * <ul>
 *   <li>Most lookups read once.
 *   <li>A command reads once and then commits once. A rejected command does not commit. Fixture
 *       methods that create test data also run commands.
 *   <li>Ordering an option that has a per-customer limit reads twice.
 *   <li>Some commands, such as {@code topUp}, also read their result after the commit.
 * </ul>
 */
public final class TestStore {
  private final FaultSchedule reads = new FaultSchedule();
  private final FaultSchedule commits = new FaultSchedule();
  private final Queue<Stall> stalls = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Function<String, ? extends RuntimeException> outage;

  TestStore() {}

  /** Makes the nth read fail with a {@link StoreException}. The engine does not retry the read. */
  public void failRead(int n) {
    reads.schedule(n, ScheduledFault.before(() -> fail("read")));
  }

  /**
   * Makes the nth commit fail with a {@link StoreException}. Nothing is written, and the engine
   * does not retry the commit.
   */
  public void failCommit(int n) {
    commits.schedule(n, ScheduledFault.before(() -> fail("commit")));
  }

  private static void fail(String call) {
    throw new StoreException("the test made this " + call + " fail");
  }

  /**
   * Simulates a lost response to the nth commit: everything is written, but the caller gets an
   * {@link OutcomeUnknownException}.
   */
  public void loseAnswer(int n) {
    commits.schedule(
        n,
        ScheduledFault.after(
            () -> {
              throw new OutcomeUnknownException("the test lost the response to this commit", null);
            }));
  }

  /** Blocks the nth read until the returned stall is released. */
  public Stall stallRead(int n) {
    return stall(reads, n);
  }

  /**
   * Blocks the nth commit until the returned stall is released. The commit writes nothing until
   * then.
   */
  public Stall stallCommit(int n) {
    return stall(commits, n);
  }

  private Stall stall(FaultSchedule calls, int n) {
    var stall = new Stall();
    calls.schedule(n, ScheduledFault.before(stall::block));
    stalls.add(stall);
    return stall;
  }

  /**
   * Simulates an outage: every call fails with a {@link StoreUnavailableException} until {@link
   * #recover} is called.
   */
  public void goDown() {
    failAll(StoreUnavailableException::new);
  }

  /**
   * Makes every call fail until {@link #recover} is called. The engine retries retryable exceptions
   * as usual, but without backoff, and then throws the last exception.
   *
   * @param exception creates the exception from a message, such as {@code
   *     StoreTimeoutException::new}
   */
  public void failAll(Function<String, ? extends RuntimeException> exception) {
    outage = exception;
  }

  /** Clears all faults: ends an outage, discards scheduled faults and releases stalled calls. */
  public void recover() {
    outage = null;
    reads.clear();
    commits.clear();
    stalls.forEach(Stall::release);
    stalls.clear();
  }

  <R> R read(Supplier<R> read) {
    return call(reads, read);
  }

  void commit(Runnable commit) {
    call(
        commits,
        () -> {
          commit.run();
          return true;
        });
  }

  private <R> R call(FaultSchedule calls, Supplier<R> call) {
    throwIfDown();
    ScheduledFault fault = calls.next();
    fault.before().run();
    R result = call.get();
    fault.after().run();
    return result;
  }

  /**
   * Throws if an outage is being simulated. Unparks the current thread first, so that the engine's
   * backoff before the next retry returns immediately.
   */
  private void throwIfDown() {
    Function<String, ? extends RuntimeException> exception = outage;
    if (exception != null) {
      LockSupport.unpark(Thread.currentThread());
      throw exception.apply("the test has taken the store down");
    }
  }
}
