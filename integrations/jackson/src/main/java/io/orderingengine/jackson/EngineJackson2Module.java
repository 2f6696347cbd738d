package io.orderingengine.jackson;

import com.fasterxml.jackson.databind.module.SimpleModule;
import io.orderingengine.jackson.internal.JacksonMixIns;

/**
 * The {@linkplain io.orderingengine.jackson engine's JSON format} for Jackson 2. Thread-safe.
 *
 * <pre>{@code
 * new ObjectMapper().registerModules(new EngineJackson2Module(), new JavaTimeModule())
 * }</pre>
 */
public final class EngineJackson2Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module. */
  public EngineJackson2Module() {
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.REJECTIONS.forEach(this::setMixInAnnotation);
  }
}
