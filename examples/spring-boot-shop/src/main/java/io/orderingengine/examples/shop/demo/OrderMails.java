package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.examples.shop.storefront.Contact;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.UserId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Simulates the mails about an order. "My orders" shows them in place of an inbox. */
@Component
final class OrderMails implements OrderingEventHandler {
  private static final int MAX_MAILS = 1_000;

  private final OrderingEngine engine;

  /** The latest mails by event id, because an event can be delivered twice. */
  private final TreeMap<Long, Mail> sent = new TreeMap<>();

  private record Mail(UserId user, String text) {}

  OrderMails(OrderingEngine engine) {
    this.engine = engine;
  }

  @Override
  public void handle(OrderingEvent event) {
    switch (event.type()) {
      case ORDER_PAID ->
          send(
              event,
              isIn(OrderState.ON_HOLD, event)
                  ? "is paid, and on hold for now."
                  : "is confirmed. We will send it to {address}.");
      case ORDER_HELD -> {
        if (isIn(OrderState.ON_HOLD, event)) {
          send(event, "is on hold for now. We will contact you if we need anything.");
        }
      }
      case ORDER_RELEASED -> {
        if (isIn(OrderState.AWAITING_SHIPMENT, event)) {
          send(event, "is no longer on hold. We will send it to {address}.");
        }
      }
      case ORDER_REOPENED -> send(event, "awaits payment again. We had confirmed it by mistake.");
      case ORDER_EDIT_PENDING ->
          send(event, "has a change that awaits your payment. See My orders.");
      case ORDER_EDITED -> send(event, "has been changed.");
      case ORDER_EDIT_DROPPED -> send(event, "stays as it was, without the unpaid change.");
      case ORDER_METADATA_CHANGED -> send(event, "now goes to {address}.");
      case ORDER_CANCELLED -> {
        if (event.subtype() != EventSubtype.REPLACED) {
          send(event, "is cancelled.");
        }
      }
      default -> {}
    }
  }

  /** Reads the order's current state, because an order in any state can have a hold. */
  private boolean isIn(OrderState state, OrderingEvent event) {
    OrderId order = Objects.requireNonNull(event.orderId());
    return engine.orders().find(order).orElseThrow().state() == state;
  }

  /** Reads the order's current metadata, because an event contains no personal data. */
  private void send(OrderingEvent event, String news) {
    OrderId order = Objects.requireNonNull(event.orderId());
    Map<String, String> metadata = engine.orders().metadata(order);
    if (metadata.containsKey("email")) {
      String body = news.replace("{address}", Contact.of(metadata).line());
      String text = "To %s: Order %s %s".formatted(metadata.get("email"), order, body);
      keep(event.id(), new Mail(Objects.requireNonNull(event.userId()), text));
    }
  }

  private synchronized void keep(long eventId, Mail mail) {
    sent.putIfAbsent(eventId, mail);
    if (sent.size() > MAX_MAILS) {
      sent.pollFirstEntry();
    }
  }

  public synchronized List<String> sentTo(List<UserId> users) {
    return sent.values().stream()
        .filter(mail -> users.contains(mail.user()))
        .map(Mail::text)
        .toList();
  }
}
