package io.orderingengine.jackson;

import io.orderingengine.event.OrderingEvent;
import io.orderingengine.jackson.internal.Jackson3Modifier;
import io.orderingengine.jackson.internal.JacksonMixIns;
import io.orderingengine.jackson.internal.StoredDetails;
import io.orderingengine.jackson.internal.StoredEvent;
import io.orderingengine.order.OrderDetails;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.StdConverter;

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
    addDeserializer(OrderingEvent.class, new StdConvertingDeserializer<>(new Events()));
    addDeserializer(OrderDetails.class, new StdConvertingDeserializer<>(new Details()));
  }

  /** Keeps the application's own mix-ins, which may hide properties. */
  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    var mapper = (MapperBuilder<?, ?>) context.getOwner();
    JacksonMixIns.MIX_INS.forEach(
        (type, mixIn) -> {
          if (mapper.mixInHandler().findMixInClassFor(type) == null) {
            context.setMixIn(type, mixIn);
          }
        });
  }

  private static final class Events extends StdConverter<StoredEvent, OrderingEvent> {
    @Override
    public OrderingEvent convert(StoredEvent stored) {
      return stored.toEvent();
    }
  }

  private static final class Details extends StdConverter<StoredDetails, OrderDetails> {
    @Override
    public OrderDetails convert(StoredDetails stored) {
      return stored.toDetails();
    }
  }
}
