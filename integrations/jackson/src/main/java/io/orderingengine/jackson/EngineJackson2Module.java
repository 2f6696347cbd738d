package io.orderingengine.jackson;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.jackson.internal.Jackson2Modifier;
import io.orderingengine.jackson.internal.JacksonMixIns;
import io.orderingengine.jackson.internal.StoredDetails;
import io.orderingengine.jackson.internal.StoredEvent;
import io.orderingengine.order.OrderDetails;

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
    addDeserializer(OrderingEvent.class, new StdDelegatingDeserializer<>(new Events()));
    addDeserializer(OrderDetails.class, new StdDelegatingDeserializer<>(new Details()));
  }

  /** Keeps the application's own mix-ins, which may hide properties. */
  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    ObjectMapper mapper = context.getOwner();
    JacksonMixIns.MIX_INS.forEach(
        (type, mixIn) -> {
          if (mapper.findMixInClassFor(type) == null) {
            context.setMixInAnnotations(type, mixIn);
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
