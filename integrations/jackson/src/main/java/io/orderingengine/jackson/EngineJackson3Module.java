package io.orderingengine.jackson;

import io.orderingengine.jackson.internal.Jackson3Modifier;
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
    setDeserializerModifier(new Jackson3Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.REJECTIONS.forEach(this::setMixInAnnotation);
  }

  private EngineJackson3Module(String name) {
    super(name); // Jackson keeps only one module per name
    setDeserializerModifier(new Jackson3Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.DERIVED_FIELDS.forEach(this::setMixInAnnotation);
  }

  /**
   * Returns a module that also writes calculated amounts, such as a refund line's {@code amount},
   * and ignores them on reading. See docs/integrations/json.md#derived-fields.
   */
  public static EngineJackson3Module withDerivedFields() {
    return new EngineJackson3Module("ordering-engine-derived-fields");
  }
}
