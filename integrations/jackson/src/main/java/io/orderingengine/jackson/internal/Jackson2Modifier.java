package io.orderingengine.jackson.internal;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;

/**
 * Makes Jackson 2 skip the properties that {@link StoredJson} lists, and apply {@link
 * WholeNumbers}. Thread-safe.
 */
public final class Jackson2Modifier extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config, BeanDescription type, BeanDeserializerBuilder builder) {
    StoredJson.ignoredProperties(type.getBeanClass()).forEach(builder::addIgnorable);
    return builder;
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription type, JsonDeserializer<?> deserializer) {
    return WholeNumbers.isInteger(type.getBeanClass())
        ? new WholeNumber2Deserializer(deserializer)
        : deserializer;
  }
}
