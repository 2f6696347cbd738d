package io.orderingengine.testing;

import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.function.Predicate;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.ObjectAssert;

/**
 * AssertJ assertions for an {@link Outcome}. A failure shows the rejection. Import {@link
 * #assertThat} statically, next to AssertJ's own:
 *
 * <pre>{@code
 * Order order = assertThat(orders.checkout(cart, "k")).isAccepted().value();
 * assertThat(orders.checkout(cart, "k")).isReplayed();
 * assertThat(orders.checkout(cart)).isRejectedWith(OutOfStock.class).returns(1L, OutOfStock::available);
 * }</pre>
 *
 * <p>Only this class of the testing kit needs {@code assertj-core}, which you add yourself. Not
 * thread-safe.
 *
 * @param <T> the type of an accepted command's value
 */
@SuppressWarnings("exports") // only tests that use this class need AssertJ
public final class OutcomeAssert<T> extends AbstractAssert<OutcomeAssert<T>, Outcome<T>> {
  private OutcomeAssert(Outcome<T> actual) {
    super(actual, OutcomeAssert.class);
  }

  /** Returns the assertions for an outcome. */
  public static <T> OutcomeAssert<T> assertThat(Outcome<T> actual) {
    return new OutcomeAssert<>(actual);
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
   * Asserts that the command was rejected with this type, and returns assertions on the rejection.
   */
  public <R extends Rejection> ObjectAssert<R> isRejectedWith(Class<R> type) {
    expect(
        outcome -> outcome.rejection().filter(type::isInstance).isPresent(),
        "rejected with " + type.getSimpleName());
    return new ObjectAssert<>(type.cast(actual.rejection().orElseThrow()));
  }

  /** Asserts that the command was accepted, and returns its value. */
  public T value() {
    isAccepted();
    return actual.orElseThrow();
  }

  private OutcomeAssert<T> expect(Predicate<Outcome<T>> condition, String expected) {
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
