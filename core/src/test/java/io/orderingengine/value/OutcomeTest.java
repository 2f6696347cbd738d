package io.orderingengine.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutcomeTest {
  private static final Rejection REASON = new AmountOutOfRange("balance", Money.of(1));
  private final Outcome<Integer> accepted = Outcome.accepted(7);
  private final Outcome<Integer> rejected = Outcome.rejected(REASON);

  @Test
  void foldAppliesMatchingFunction() {
    assertThat(accepted.<String>fold(value -> "yes " + value, Rejection::code)).isEqualTo("yes 7");
    assertThat(rejected.<String>fold(value -> "yes " + value, Rejection::code))
        .isEqualTo("AMOUNT_OUT_OF_RANGE");
  }

  /**
   * Kotlin rejects {@code fold({ it }, { null })} unless the type parameter of {@code fold} has a
   * nullable bound.
   */
  @Test
  void foldMayReturnNull() throws NoSuchMethodException {
    assertThat(rejected.<@Nullable Integer>fold(value -> value, reason -> null)).isNull();
    Method fold = Outcome.class.getMethod("fold", Function.class, Function.class);
    AnnotatedType bound = fold.getTypeParameters()[0].getAnnotatedBounds()[0];
    assertThat(bound.isAnnotationPresent(Nullable.class)).isTrue();
  }

  @Test
  void mappingTransformsOnlyAcceptedOutcome() {
    assertThat(accepted.map(value -> value + 1)).isEqualTo(Outcome.accepted(8));
    assertThat(rejected.map(value -> value + 1)).isEqualTo(rejected);
  }

  @Test
  void onlyRejectedOutcomeHasRejection() {
    assertThat(rejected.rejection()).contains(REASON);
    assertThat(accepted.rejection()).isEmpty();
  }

  @Test
  void thrownRejectionHasReasonAndStackTrace() {
    assertThat(accepted.orElseThrow()).isEqualTo(7);
    RejectedException thrown = catchThrowableOfType(RejectedException.class, rejected::orElseThrow);
    assertThat(thrown.reason()).isEqualTo(REASON);
    assertThat(thrown).hasMessageContaining(REASON.code()).hasMessageContaining(REASON.message());
    assertThat(thrown.getStackTrace())
        .extracting(StackTraceElement::getMethodName)
        .contains("thrownRejectionHasReasonAndStackTrace");
  }

  @Test
  void nullValueOrReasonIsNotAllowed() {
    assertThatThrownBy(() -> Outcome.accepted(null)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Outcome.rejected(null)).isInstanceOf(IllegalArgumentException.class);
  }
}
