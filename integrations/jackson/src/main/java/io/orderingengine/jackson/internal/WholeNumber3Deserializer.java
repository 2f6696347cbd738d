package io.orderingengine.jackson.internal;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Applies {@link WholeNumbers} before Jackson 3 reads an integer. Jackson adapts a deserializer to
 * each property before it uses it, and only the engine's properties keep this wrapper. Thread-safe.
 */
final class WholeNumber3Deserializer extends DelegatingDeserializer {

  private final Class<?> owner;
  private final String name;

  WholeNumber3Deserializer(ValueDeserializer<?> delegate) {
    this(delegate, Object.class, "the value");
  }

  private WholeNumber3Deserializer(ValueDeserializer<?> delegate, Class<?> owner, String name) {
    super(delegate);
    this.owner = owner;
    this.name = name;
  }

  @Override
  protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
    return new WholeNumber3Deserializer(delegate, owner, name);
  }

  @Override
  public ValueDeserializer<?> createContextual(
      DeserializationContext context, @Nullable BeanProperty property) {
    ValueDeserializer<?> delegate =
        context.handleSecondaryContextualization(
            _delegatee, property, context.constructType(handledType()));
    if (property == null || property.getMember() == null) {
      return delegate;
    }
    Class<?> type = property.getMember().getDeclaringClass();
    return WholeNumbers.isEngineType(type)
        ? new WholeNumber3Deserializer(delegate, type, property.getName())
        : delegate;
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) {
    Optional<String> problem = problem(parser);
    return problem.isPresent()
        ? context.reportInputMismatch(this, "%s", problem.get())
        : super.deserialize(parser, context);
  }

  private Optional<String> problem(JsonParser parser) {
    if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      return WholeNumbers.problem(owner, name, parser.getDecimalValue());
    }
    return parser.hasToken(JsonToken.VALUE_STRING)
        ? WholeNumbers.problem(name, parser.getString())
        : Optional.empty();
  }

  @Override
  public @Nullable Object getNullValue(DeserializationContext context) {
    return handledType().isPrimitive()
        ? context.reportInputMismatch(this, "%s must be a whole number, but was null", name)
        : super.getNullValue(context);
  }

  /** Leaves a missing property to Jackson, because stored JSON lacks the newer properties. */
  @Override
  public @Nullable Object getAbsentValue(DeserializationContext context) {
    return _delegatee.getAbsentValue(context);
  }
}
