package io.orderingengine.spring;

import com.fasterxml.jackson.databind.module.SimpleModule;

/**
 * A Jackson 2 module that defines the JSON format of the engine's types. Jackson's module discovery
 * finds it on the class path.
 */
public final class OrderingJackson2Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module. */
  public OrderingJackson2Module() {
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
  }
}
