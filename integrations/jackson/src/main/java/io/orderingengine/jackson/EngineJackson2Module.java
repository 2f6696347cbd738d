package io.orderingengine.jackson;

import com.fasterxml.jackson.databind.module.SimpleModule;
import io.orderingengine.jackson.internal.Jackson2Modifier;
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
    setDeserializerModifier(new Jackson2Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.REJECTIONS.forEach(this::setMixInAnnotation);
  }

  private EngineJackson2Module(String name) {
    super(name); // Jackson keeps only one module per name
    setDeserializerModifier(new Jackson2Modifier());
    JacksonMixIns.MIX_INS.forEach(this::setMixInAnnotation);
    JacksonMixIns.DERIVED_FIELDS.forEach(this::setMixInAnnotation);
  }

  /**
   * Returns a module that also writes calculated amounts, such as a refund line's {@code amount},
   * and ignores them on reading. See docs/integrations/json.md#derived-fields.
   */
  public static EngineJackson2Module withDerivedFields() {
    return new EngineJackson2Module("ordering-engine-derived-fields");
  }
}
