package io.orderingengine.value;

import io.orderingengine.support.CanIgnoreReturnValue;
import io.orderingengine.support.Require;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command: {@link Accepted} with a value, or {@link Rejected} with a reason. Store
 * failures and invalid arguments are thrown as exceptions instead. Immutable.
 *
 * @param <T> the type of an accepted command's value
 */
public sealed interface Outcome<T> {
  /**
   * The outcome of a command that succeeded and was committed. If the command joined your
   * transaction, the command takes effect only when that transaction commits.
   *
   * @param value the command's result
   */
  record Accepted<T>(T value) implements Outcome<T> {
    /** Creates an accepted outcome. The value must not be null. */
    public Accepted {
      Require.present("value", value);
    }

    /** Returns {@code Accepted[value=…]}, or {@code Replayed[value=…]} for a replay. */
    @Override
    public String toString() {
      return (wasReplayed() ? "Replayed" : "Accepted") + "[value=" + value + "]";
    }
  }

  /**
   * The outcome of a command that was rejected and changed nothing.
   *
   * @param reason the reason for the rejection
   */
  record Rejected<T>(Rejection reason) implements Outcome<T> {
    /** Creates a rejected outcome. The reason must not be null. */
    public Rejected {
      Require.present("reason", reason);
    }
  }

  /** Returns an accepted outcome with the given value. */
  static <T> Outcome<T> accepted(T value) {
    return new Accepted<>(value);
  }

  /**
   * Returns an accepted outcome that {@linkplain #wasReplayed was replayed}, such as for a test.
   */
  static <T> Outcome<T> replayed(T value) {
    Outcome<T> outcome = accepted(value);
    ReplayedOutcomeSet.add(outcome);
    return outcome;
  }

  /** Returns a rejected outcome with the given reason. */
  static <T> Outcome<T> rejected(Rejection reason) {
    return new Rejected<>(reason);
  }

  /**
   * Converts this outcome to a single result. Calls {@code accepted} with the value if the command
   * was accepted, or {@code rejected} with the reason if it was rejected. The result may be null.
   */
  @CanIgnoreReturnValue
  default <R extends @Nullable Object> R fold(
      Function<? super T, ? extends R> accepted,
      Function<? super Rejection, ? extends R> rejected) {
    Require.present("accepted", accepted);
    Require.present("rejected", rejected);
    if (this instanceof Accepted<T> yes) {
      return accepted.apply(yes.value());
    }
    return rejected.apply(((Rejected<T>) this).reason());
  }

  /**
   * Returns an outcome with {@code conversion} applied to the value. A rejected outcome keeps its
   * reason, and a replay stays a replay.
   */
  default <R> Outcome<R> map(Function<? super T, ? extends R> conversion) {
    Require.present("conversion", conversion);
    Function<R, Outcome<R>> wrap = wasReplayed() ? Outcome::replayed : Outcome::accepted;
    return fold(value -> wrap.apply(conversion.apply(value)), Outcome::rejected);
  }

  /** Returns whether the command was accepted. */
  default boolean isAccepted() {
    return this instanceof Accepted;
  }

  /**
   * Returns whether the command changed nothing, because an earlier call with the same idempotency
   * key had succeeded. Among all calls with one key, in any number of threads and processes, only
   * the one that took effect is not a replay. Use this method to write your own rows only once:
   *
   * <pre>{@code
   * Outcome<Order> outcome = engine.orders().place(cart, "request-1");
   * boolean isNewOrder = outcome.isAccepted() && !outcome.wasReplayed();
   * }</pre>
   *
   * <p>Recording a payment event that the ledger already has is also a replay. So a webhook can be
   * a replay although you have never received it before: maintenance may have fetched the same
   * event from the provider a moment earlier. So is a stock count that is ignored, because the
   * option already has that count or a newer one.
   *
   * <p>A replay equals the outcome of a first success with the same value. Only this instance and
   * the results of {@link #map} have the flag; a copy does not.
   */
  default boolean wasReplayed() {
    return isAccepted() && ReplayedOutcomeSet.contains(this);
  }

  /** Returns the reason for the rejection, or empty if the command was accepted. */
  default Optional<Rejection> rejection() {
    return fold(value -> Optional.empty(), Optional::of);
  }

  /**
   * Returns the value of an accepted command.
   *
   * @throws RejectedException if the command was rejected
   */
  @CanIgnoreReturnValue
  default T orElseThrow() {
    return orElseThrow(RejectedException::new);
  }

  /**
   * Returns the value of an accepted command, or throws the exception that the given function
   * creates.
   *
   * @param exception creates the exception from the rejection
   * @throws X if the command was rejected
   */
  @CanIgnoreReturnValue
  default <X extends Throwable> T orElseThrow(Function<? super Rejection, X> exception) throws X {
    Require.present("exception", exception);
    if (this instanceof Accepted<T> yes) {
      return yes.value();
    }
    throw exception.apply(((Rejected<T>) this).reason());
  }
}
