package io.orderingengine.internal.event;

import io.orderingengine.event.DelayedEvents;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.event.Events;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.WaitingEvents;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.order.mapper.TopUpEncoding;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.FailureStreak;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

public final class EngineEvents implements Events {
  private static final String DELIVERY = "event delivery";
  private static final int CHUNK = 500;

  private final CommandGateway gateway;
  private final Outbox outbox;
  private final List<OutboxRelay> relays = new ArrayList<>();
  private boolean closed;

  public EngineEvents(CommandGateway gateway, Outbox outbox) {
    this.gateway = gateway;
    this.outbox = outbox;
  }

  /** Delivers the waiting events, and returns how many were delivered. */
  public int deliverOnce(Delivery delivery, Consumer<Throwable> onFailure) {
    Require.present("delivery", delivery);
    return gateway.outsideTransaction(
        DELIVERY, () -> new OutboxRelay(outbox, delivery).deliverOnce(onFailure));
  }

  /** Starts a relay, and registers it to be closed by {@link #close}. */
  public synchronized OutboxRelay startRelay(Delivery delivery, Supplier<FailureStreak> streaks) {
    Require.present("delivery", delivery);
    if (closed) {
      throw new IllegalStateException("the engine is closed");
    }
    relays.removeIf(OutboxRelay::isClosed);
    var relay = new OutboxRelay(outbox, delivery).start(streaks);
    relays.add(relay);
    return relay;
  }

  @Override
  public WaitingEvents waiting() {
    List<Instant> oldest =
        gateway.reader().read(queries -> queries.eventTimes(WaitingEvents.MAX_COUNT));
    return new WaitingEvents(
        oldest.size(), oldest.stream().min(Comparator.naturalOrder()).orElse(null));
  }

  @Override
  public Page<DelayedEvents> delayed(PageRequest request) {
    return new DelayedEventsReader(gateway.reader()).page(request, StoreQueries::eventDelays);
  }

  @Override
  public Optional<OrderId> topUpOf(OrderingEvent event) {
    if (Require.present("event", event).subtype() != EventSubtype.THROUGH_PROVIDER
        && event.type() != EventType.PAYOUT_RETURNED) {
      return Optional.empty();
    }
    var next = new Keyset(false, new Position(event.createdAt(), event.id()), CHUNK);
    return gateway
        .reader()
        .read(queries -> queries.balanceHistory(event.subjectId(), next))
        .stream()
        .filter(
            entry ->
                TopUpEncoding.isTopUpOrWithdrawalOfOrder(entry)
                    && Money.of(Math.abs(entry.amount())).equals(event.amount()))
        .findFirst()
        .map(entry -> OrderId.of(Objects.requireNonNull(entry.orderId())));
  }

  @Override
  public Optional<DelayedEvents> delayed(OrderId orderId) {
    return new DelayedEventsReader(gateway.reader())
        .of(Require.present("orderId", orderId).value());
  }

  @Override
  public boolean retry(DelayedEvents events) {
    Require.present("events", events);
    outbox.probe().expectRetries();
    return gateway.run(new RetrySubjectEvents(events.subjectId(), events.eventId())).orElseThrow();
  }

  /**
   * Retries the delayed events in chunks, and stops after the first chunk that is not full. A loop
   * that ran until a chunk was empty might never end, because new failures keep adding rows.
   */
  @Override
  public int retryAll() {
    List<EventDelayRow> chunk = chunkAfter(0);
    int retried = retry(chunk);
    while (chunk.size() == CHUNK) {
      chunk = chunkAfter(chunk.get(CHUNK - 1).id());
      retried += retry(chunk);
    }
    return retried;
  }

  private int retry(List<EventDelayRow> delays) {
    outbox.probe().expectRetries();
    return delays.isEmpty() ? 0 : gateway.run(new RetryDelayedEvents(delays)).orElseThrow();
  }

  private List<EventDelayRow> chunkAfter(long id) {
    return gateway
        .reader()
        .read(queries -> queries.chunk(Table.EVENT_DELAYS, id, CHUNK), gateway.reader().deadline());
  }

  /** Closes all relays. */
  public void close(Duration timeout) {
    List<OutboxRelay> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(relays);
    }
    open.forEach(relay -> relay.close(timeout));
  }
}
