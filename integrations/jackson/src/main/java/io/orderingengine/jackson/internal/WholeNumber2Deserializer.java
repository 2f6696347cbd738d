package io.orderingengine.jackson.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link WholeNumbers} before Jackson 2 reads an integer. Jackson adapts a deserializer to
 * each property before it uses it, and only the engine's properties keep this wrapper. Thread-safe.
 */
final class WholeNumber2Deserializer extends DelegatingDeserializer {
  private static final long serialVersionUID = 1;

  private final Class<?> owner;
  private final String name;

  WholeNumber2Deserializer(JsonDeserializer<?> delegate) {
    this(delegate, Object.class, "the value");
  }

  private WholeNumber2Deserializer(JsonDeserializer<?> delegate, Class<?> owner, String name) {
    super(delegate);
    this.owner = owner;
    this.name = name;
  }

  @Override
  protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
    return new WholeNumber2Deserializer(delegate, owner, name);
  }

  @Override
  public JsonDeserializer<?> createContextual(
      DeserializationContext context, @Nullable BeanProperty property) throws JsonMappingException {
    JsonDeserializer<?> delegate =
        context.handleSecondaryContextualization(
            _delegatee, property, context.constructType(handledType()));
    if (property == null || property.getMember() == null) {
      return delegate;
    }
    Class<?> type = property.getMember().getDeclaringClass();
    return WholeNumbers.isEngineType(type)
        ? new WholeNumber2Deserializer(delegate, type, property.getName())
        : delegate;
  }

  @Override
  public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    Optional<String> problem = problem(parser);
    return problem.isPresent()
        ? context.reportInputMismatch(this, "%s", problem.get())
        : super.deserialize(parser, context);
  }

  private Optional<String> problem(JsonParser parser) throws IOException {
    if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      return WholeNumbers.problem(owner, name, parser.getDecimalValue());
    }
    return parser.hasToken(JsonToken.VALUE_STRING)
        ? WholeNumbers.problem(name, parser.getText())
        : Optional.empty();
  }

  @Override
  public @Nullable Object getNullValue(DeserializationContext context) throws JsonMappingException {
    return handledType().isPrimitive()
        ? context.reportInputMismatch(this, "%s must be a whole number, but was null", name)
        : super.getNullValue(context);
  }

  /** Leaves a missing property to Jackson, because stored JSON lacks the newer properties. */
  @Override
  public @Nullable Object getAbsentValue(DeserializationContext context)
      throws JsonMappingException {
    return _delegatee.getAbsentValue(context);
  }
}
