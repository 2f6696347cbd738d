package io.orderingengine.jackson.internal;

import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;

/** Makes Jackson 3 skip the properties that {@link StoredJson} lists. Thread-safe. */
public final class StoredJson3Modifier extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config,
      BeanDescription.Supplier type,
      BeanDeserializerBuilder builder) {
    StoredJson.ignoredProperties(type.getBeanClass()).forEach(builder::addIgnorable);
    return builder;
  }
}
