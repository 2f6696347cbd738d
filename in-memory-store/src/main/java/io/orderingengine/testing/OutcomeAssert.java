package io.orderingengine.testing;

import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.function.Predicate;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.InstanceOfAssertFactory;
import org.assertj.core.api.ObjectAssert;
import org.assertj.core.api.SoftAssertionsProvider;
import org.jspecify.annotations.Nullable;

/**
 * AssertJ assertions for an {@link Outcome}. A failure shows the rejection. Import {@code
 * assertThatOutcome} statically:
 *
 * <pre>{@code
 * Order order = assertThatOutcome(orders.place(cart, "k")).isAccepted().value();
 * assertThatOutcome(orders.place(cart, "k")).isReplayed();
 * assertThatOutcome(orders.place(cart)).isRejectedWith(OutOfStock.class).returns(1L, OutOfStock::available);
 * }</pre>
 *
 * <p>Only this class of the testing kit needs {@code assertj-core}, which you add yourself. Not
 * thread-safe.
 *
 * @param <T> the type of an accepted command's value
 */
@SuppressWarnings("exports") // only tests that use this class need AssertJ
public class OutcomeAssert<T> extends AbstractAssert<OutcomeAssert<T>, Outcome<T>> {
  private @Nullable SoftAssertionsProvider softly;

  /**
   * Creates the assertions. AssertJ's soft assertions need this constructor and a class that is not
   * final; tests call {@link #assertThatOutcome(Outcome)}.
   */
  public OutcomeAssert(Outcome<T> actual) {
    super(actual, OutcomeAssert.class);
  }

  /** Returns the assertions for an outcome. */
  public static <T> OutcomeAssert<T> assertThatOutcome(Outcome<T> actual) {
    return new OutcomeAssert<>(actual);
  }

  /** Returns assertions for an outcome whose failures are collected by {@code softly}. */
  @SuppressWarnings("unchecked") // class literals are raw
  public static <T> OutcomeAssert<T> assertThatOutcome(
      SoftAssertionsProvider softly, Outcome<T> actual) {
    OutcomeAssert<T> proxy = softly.proxy(OutcomeAssert.class, Outcome.class, actual);
    proxy.softly = softly;
    return proxy;
  }

  /** Asserts that the command was accepted, now or as a replay. */
  public OutcomeAssert<T> isAccepted() {
    return expect(Outcome::isAccepted, "accepted");
  }

  /** Asserts that the call repeated an idempotency key, and returned the first call's result. */
  public OutcomeAssert<T> isReplayed() {
    return expect(Outcome::wasReplayed, "a replay");
  }

  /** Asserts that the command was accepted, and took effect with this call. */
  public OutcomeAssert<T> isAcceptedFirstTime() {
    return expect(
        outcome -> outcome.isAccepted() && !outcome.wasReplayed(), "accepted for the first time");
  }

  /**
   * Asserts that the command was rejected with this type, and returns assertions on the rejection,
   * which keep the description. If this assertion fails softly, the rest of the chain is skipped.
   */
  public final <R extends Rejection> ObjectAssert<R> isRejectedWith(Class<R> type) {
    Predicate<Outcome<T>> matches =
        outcome -> outcome.rejection().filter(type::isInstance).isPresent();
    expect(matches, "rejected with " + type.getSimpleName());
    if (actual == null || !matches.test(actual)) {
      return SkippedAssert.create();
    }
    R rejection = type.cast(actual.rejection().orElseThrow());
    // AssertJ passes the description and the soft collector on to the result of asInstanceOf.
    return asInstanceOf(
        new InstanceOfAssertFactory<Object, ObjectAssert<R>>(
            Object.class, unused -> new ObjectAssert<>(rejection)));
  }

  /**
   * Asserts that the command was accepted, and returns its value. A test cannot continue without
   * the value, so a soft failure throws at once, with all failures collected so far.
   */
  public final T value() {
    isAccepted();
    if (softly != null && (actual == null || !actual.isAccepted())) {
      softly.assertAll();
    }
    return actual.orElseThrow();
  }

  // A soft proxy collects the failures of the methods that it can override. So this method is not
  // private, and the methods that return another type are final.
  OutcomeAssert<T> expect(Predicate<Outcome<T>> condition, String expected) {
    isNotNull();
    if (!condition.test(actual)) {
      failWithMessage("%nExpecting the outcome to be %s, but it was %s", expected, describe());
    }
    return this;
  }

  private String describe() {
    return actual.fold(
        value -> (actual.wasReplayed() ? "a replay of:\n  " : "accepted with:\n  ") + value,
        reason -> "rejected with " + reason + ":\n  " + reason.message());
  }
}
