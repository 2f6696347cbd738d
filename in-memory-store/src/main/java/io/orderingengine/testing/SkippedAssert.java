package io.orderingengine.testing;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.AbstractListAssert;
import org.assertj.core.api.AbstractObjectAssert;
import org.assertj.core.api.InstanceOfAssertFactory;
import org.assertj.core.api.ListAssert;
import org.assertj.core.api.ObjectAssert;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a soft assertion chain after a failed step, which has left no object to check. Its
 * failures are discarded, and its extractors and requirements are never called.
 */
class SkippedAssert<T> extends ObjectAssert<T> {
  /** Public, and the class is not final, because AssertJ creates a subclass. */
  public SkippedAssert(@Nullable T actual) {
    super(actual);
  }

  @SuppressWarnings("unchecked") // class literals are raw
  static <T> ObjectAssert<T> create() {
    Class<ObjectAssert<Object>> type = (Class<ObjectAssert<Object>>) (Class<?>) SkippedAssert.class;
    return (ObjectAssert<T>) new SoftAssertions().proxy(type, Object.class, null);
  }

  @Override
  public <V> AbstractObjectAssert<?, V> extracting(Function<? super T, V> extractor) {
    return new SkippedAssert<>(null);
  }

  @Override
  public AbstractObjectAssert<?, ?> extracting(String property) {
    return new SkippedAssert<>(null);
  }

  @Override
  public <V, A extends AbstractAssert<?, ?>> A extracting(
      Function<? super T, V> extractor, InstanceOfAssertFactory<?, A> factory) {
    return factory.createAssert((Object) null);
  }

  @Override
  protected AbstractListAssert<?, List<?>, Object, ObjectAssert<Object>> extractingForProxy(
      Function<? super T, ?>[] extractors) {
    return new ListAssert<>(List.of());
  }

  @Override
  protected ObjectAssert<T> satisfiesForProxy(Consumer<? super T>[] requirements) {
    return myself;
  }

  @Override
  protected ObjectAssert<T> satisfiesAnyOfForProxy(Consumer<? super T>[] alternatives) {
    return myself;
  }

  @Override
  public ObjectAssert<T> matches(Predicate<? super T> predicate) {
    return myself;
  }

  @Override
  public ObjectAssert<T> matches(Predicate<? super T> predicate, String description) {
    return myself;
  }
}
