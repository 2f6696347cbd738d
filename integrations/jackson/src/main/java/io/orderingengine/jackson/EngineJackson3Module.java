package io.orderingengine.jackson;

import io.orderingengine.jackson.internal.JacksonMixIns;
import tools.jackson.databind.module.SimpleModule;

/**
 * The {@linkplain io.orderingengine.jackson engine's JSON format} for Jackson 3. Thread-safe.
 *
 * <pre>{@code
 * JsonMapper.builder().addModule(new EngineJackson3Module()).build()
 * }</pre>
 */
public final class EngineJackson3Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  /** Creates the module. */
  public EngineJackson3Module() {
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.REJECTIONS.forEach(this::setMixInAnnotation);
  }
}
