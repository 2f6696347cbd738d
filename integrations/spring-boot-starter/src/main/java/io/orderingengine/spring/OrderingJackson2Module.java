package io.orderingengine.spring;

import com.fasterxml.jackson.databind.module.SimpleModule;
import io.orderingengine.jackson.internal.Jackson2Modifier;
import io.orderingengine.jackson.internal.JacksonMixIns;

/**
 * A Jackson 2 module that defines the JSON format of the engine's types. Jackson's module discovery
 * finds it on the class path.
 *
 * <p>Mappers write ids and money as plain numbers if they discover modules, as {@code
 * findAndRegisterModules()} does. {@code RestClient.create()} discovers modules on Spring Boot 4;
 * on Spring Boot 3, inject a {@code RestClient.Builder}.
 *
 * <p>A plain {@code ObjectMapper} writes ids and money as objects, such as {@code {"value": 4}},
 * and Jackson 2 then fails to read the money. This module and its Jackson 3 counterpart also read
 * those objects.
 */
public final class OrderingJackson2Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module. */
  public OrderingJackson2Module() {
    setDeserializerModifier(new Jackson2Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
  }
}
