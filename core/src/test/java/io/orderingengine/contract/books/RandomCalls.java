package io.orderingengine.contract.books;

import static io.orderingengine.contract.books.Shop.Verb.ACCEPT_UNPAID;
import static io.orderingengine.contract.books.Shop.Verb.APPLY_COUPON;
import static io.orderingengine.contract.books.Shop.Verb.CHANGE_DEADLINE;
import static io.orderingengine.contract.books.Shop.Verb.PAY;
import static io.orderingengine.contract.books.Shop.Verb.PAY_FROM_BALANCE;
import static io.orderingengine.contract.books.Shop.Verb.RECEIVED;
import static io.orderingengine.contract.books.Shop.Verb.REFUND;
import static io.orderingengine.contract.books.Shop.Verb.REFUNDED;
import static io.orderingengine.contract.books.Shop.Verb.REFUND_FAILED;
import static io.orderingengine.contract.books.Shop.Verb.REFUND_ITEMS;
import static io.orderingengine.contract.books.Shop.Verb.REFUND_MANUALLY;
import static io.orderingengine.contract.books.Shop.Verb.REFUND_SHIPPED;
import static io.orderingengine.contract.books.Shop.Verb.REFUND_UNSHIPPED;
import static io.orderingengine.contract.books.Shop.Verb.REINSTATED;
import static io.orderingengine.contract.books.Shop.Verb.REMOVE_COUPON;
import static io.orderingengine.contract.books.Shop.Verb.RETURN_COUPON;
import static io.orderingengine.contract.books.Shop.Verb.REVERSED;
import static io.orderingengine.contract.books.Shop.Verb.SHIP;
import static io.orderingengine.contract.books.Shop.Verb.SHIP_PART;
import static io.orderingengine.contract.books.Shop.Verb.VOID_SHIPMENT;

import io.orderingengine.contract.books.Invoice.Item;
import io.orderingengine.contract.books.Shop.Call;
import io.orderingengine.contract.books.Shop.Verb;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates random calls on an order, most of which are valid in the order's current state. */
final class RandomCalls {
  private static final List<Verb> BEFORE_PAYMENT =
      List.of(
          RECEIVED,
          RECEIVED,
          RECEIVED,
          RECEIVED,
          PAY,
          PAY_FROM_BALANCE,
          PAY_FROM_BALANCE,
          APPLY_COUPON,
          APPLY_COUPON,
          REMOVE_COUPON,
          CHANGE_DEADLINE,
          ACCEPT_UNPAID,
          ACCEPT_UNPAID);
  private static final List<Verb> AFTER_PAYMENT =
      List.of(
          RECEIVED,
          REFUNDED,
          REFUND_FAILED,
          REVERSED,
          REINSTATED,
          SHIP,
          SHIP_PART,
          VOID_SHIPMENT,
          REFUND,
          REFUND_ITEMS,
          REFUND_ITEMS,
          REFUND_MANUALLY,
          RETURN_COUPON);
  private static final List<Verb> WHILE_DUE = List.of(RECEIVED, PAY, PAY_FROM_BALANCE, REINSTATED);
  private static final List<Verb> ANY = List.of(Verb.values());

  private final Random random;
  private int names;

  RandomCalls(Random random) {
    this.random = random;
  }

  <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  /** Returns a random number from 1 to {@code max}, or 1 if {@code max} is less than 1. */
  long upTo(long max) {
    return 1 + random.nextLong(Math.max(1, max));
  }

  /** Returns a random number from 1 to {@code max} one time in three, and zero otherwise. */
  long sometimes(long max) {
    return oneIn(3) ? upTo(max) : 0;
  }

  String name(String prefix) {
    return prefix + ++names;
  }

  String reason() {
    return oneIn(4) ? name("ticket ") : null;
  }

  Verb verb(OrderBook order) {
    if (oneIn(4)) {
      return oneOf(ANY);
    } else if (order.awaitsPayment()) {
      return oneOf(BEFORE_PAYMENT);
    }
    return oneOf(order.money.due() > 0 && oneIn(3) ? WHILE_DUE : AFTER_PAYMENT);
  }

  /**
   * Returns a call with random arguments, or null if the order has nothing that the operation can
   * apply to. Does not handle operations that need an id from the engine.
   */
  Call call(Verb verb, OrderBook order, Instant now) {
    long price = order.invoice.amount();
    Item item = oneOf(order.invoice.items);
    return switch (verb) {
      case RECEIVED -> receipt(order);
      case REFUNDED, REVERSED, REINSTATED -> event(verb, order);
      case REFUND_FAILED -> failure(order);
      case PAY_FROM_BALANCE, REFUND -> call(verb, order, 0, 0, amount(verb, order, price));
      case CHANGE_DEADLINE -> call(verb, order, now.getEpochSecond() + upTo(200_000), 0, 0);
      case SHIP_PART ->
          new Call(
              verb,
              order.id,
              item.line.option(),
              upTo(item.toShip),
              0,
              null,
              name("parcel "),
              reason());
      case VOID_SHIPMENT -> order.parcels.isEmpty() ? null : voiding(order);
      case REFUND_ITEMS, REFUND_SHIPPED, REFUND_UNSHIPPED -> itemRefund(order, item);
      default -> call(verb, order, 0, 0, 0);
    };
  }

  Call call(Verb verb, OrderBook order, long subject, long units, long amount) {
    return new Call(verb, order.id, subject, units, amount, null, null, reason());
  }

  private long amount(Verb verb, OrderBook order, long price) {
    if (verb == PAY_FROM_BALANCE) {
      return oneOf(List.of(0L, price, upTo(price), upTo(price)));
    }
    long left = price - order.invoice.refunded();
    return Math.max(1, oneOf(List.of(left, order.money.due(), upTo(left), upTo(left / 4), 100L)));
  }

  /**
   * Returns a call that voids a random shipment, or null if the shipment's reference is ambiguous.
   */
  private Call voiding(OrderBook order) {
    String reference = oneOf(order.parcels).reference();
    return order.parcels(reference).size() > 1
        ? null
        : new Call(VOID_SHIPMENT, order.id, 0, 0, 0, null, reference, reason());
  }

  private Call itemRefund(OrderBook order, Item item) {
    long shipped = item.left() - item.toShip;
    boolean isShipped = item.toShip == 0 || (shipped > 0 && oneIn(2));
    long units = isShipped ? shipped : item.toShip;
    Verb origin = isShipped ? REFUND_SHIPPED : REFUND_UNSHIPPED;
    Verb verb = shipped > 0 && item.toShip > 0 ? origin : REFUND_ITEMS;
    return call(
        verb,
        order,
        item.line.option(),
        oneIn(2) ? Math.max(1, units) : upTo(units),
        sometimes(item.line.price()));
  }

  /** Returns a random payment of the order, or sometimes a new payment. */
  private PaymentBook payment(OrderBook order, int newOneIn) {
    List<PaymentBook> known = List.copyOf(order.money.payments.values());
    return known.isEmpty() || oneIn(newOneIn) ? new PaymentBook(name("pi_")) : oneOf(known);
  }

  private Call receipt(OrderBook order) {
    PaymentBook payment = payment(order, 2);
    long due = order.money.due() > 0 ? order.money.due() : order.invoice.amount();
    long more = oneOf(List.of(due, due, due, upTo(due), upTo(due), due + upTo(500), 0L));
    return event(RECEIVED, order, payment.id, payment.id, Math.max(1, payment.received + more));
  }

  private Call event(Verb verb, OrderBook order) {
    PaymentBook payment = payment(order, 12);
    List<Call> earlier = payment.events.stream().filter(event -> event.verb() == verb).toList();
    if (!earlier.isEmpty() && oneIn(5)) {
      Call duplicate = oneOf(earlier);
      return event(verb, order, payment.id, duplicate.reference(), duplicate.amount());
    }
    long whole =
        verb == REINSTATED ? payment.reversed() : oneIn(4) ? payment.received : payment.held();
    if (whole <= 0 && !oneIn(3)) {
      return null;
    }
    long amount =
        whole <= 0
            ? upTo(order.invoice.amount())
            : oneOf(List.of(whole, upTo(whole), Math.min(whole, 100)));
    return event(verb, order, payment.id, name(verb == REFUNDED ? "re_" : "dp_"), amount);
  }

  private Call failure(OrderBook order) {
    PaymentBook payment = payment(order, 12);
    List<Call> refunds =
        Stream.concat(payment.events.stream(), payment.early.stream())
            .filter(event -> event.verb() == REFUNDED)
            .toList();
    if (refunds.isEmpty()) {
      return null;
    }
    Call refund = oneOf(refunds);
    return event(REFUND_FAILED, order, payment.id, refund.reference(), refund.amount());
  }

  private Call event(Verb verb, OrderBook order, String payment, String id, long amount) {
    return new Call(verb, order.id, 0, 0, amount, payment, id, reason());
  }
}
