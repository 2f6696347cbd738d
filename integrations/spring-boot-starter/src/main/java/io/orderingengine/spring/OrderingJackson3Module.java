package io.orderingengine.spring;

import io.orderingengine.jackson.internal.Jackson3Modifier;
import io.orderingengine.jackson.internal.JacksonMixIns;
import tools.jackson.databind.module.SimpleModule;

/**
 * A Jackson 3 module that defines the JSON format of the engine's types. Jackson's module discovery
 * finds it on the class path.
 */
public final class OrderingJackson3Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module. */
  public OrderingJackson3Module() {
    setDeserializerModifier(new Jackson3Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
  }
}
