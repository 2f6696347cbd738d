package io.orderingengine.jackson.internal;

import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;

/**
 * Makes Jackson 3 skip the properties that {@link StoredJson} lists, and apply {@link
 * WholeNumbers}. Thread-safe.
 */
public final class Jackson3Modifier extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config,
      BeanDescription.Supplier type,
      BeanDeserializerBuilder builder) {
    StoredJson.ignoredProperties(type.getBeanClass()).forEach(builder::addIgnorable);
    return builder;
  }

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config,
      BeanDescription.Supplier type,
      ValueDeserializer<?> deserializer) {
    return WholeNumbers.isInteger(type.getBeanClass())
        ? new WholeNumber3Deserializer(deserializer)
        : deserializer;
  }
}
