package io.orderingengine.contract.books;

import static io.orderingengine.contract.books.ShopFacade.Operation.ACCEPT_UNPAID;
import static io.orderingengine.contract.books.ShopFacade.Operation.APPLY_COUPON;
import static io.orderingengine.contract.books.ShopFacade.Operation.CHANGE_DEADLINE;
import static io.orderingengine.contract.books.ShopFacade.Operation.COLLECT;
import static io.orderingengine.contract.books.ShopFacade.Operation.COLLECT_PART;
import static io.orderingengine.contract.books.ShopFacade.Operation.PAY;
import static io.orderingengine.contract.books.ShopFacade.Operation.PAY_FROM_BALANCE;
import static io.orderingengine.contract.books.ShopFacade.Operation.RECEIVED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUNDED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND_FAILED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND_ITEMS;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND_MANUALLY;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND_SHIPPED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REFUND_UNSHIPPED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REINSTATED;
import static io.orderingengine.contract.books.ShopFacade.Operation.REMOVE_COUPON;
import static io.orderingengine.contract.books.ShopFacade.Operation.RETURN_ALL_UNPAID;
import static io.orderingengine.contract.books.ShopFacade.Operation.RETURN_COUPON;
import static io.orderingengine.contract.books.ShopFacade.Operation.REVERSED;
import static io.orderingengine.contract.books.ShopFacade.Operation.SHIP;
import static io.orderingengine.contract.books.ShopFacade.Operation.SHIP_PART;
import static io.orderingengine.contract.books.ShopFacade.Operation.VOID_SHIPMENT;
import static io.orderingengine.contract.books.ShopFacade.Operation.WAIVE;
import static io.orderingengine.contract.books.ShopFacade.Operation.WAIVE_PART;
import static io.orderingengine.contract.books.ShopFacade.Operation.WRITE_OFF;

import io.orderingengine.contract.books.ExpectedInvoice.Item;
import io.orderingengine.contract.books.ShopFacade.Call;
import io.orderingengine.contract.books.ShopFacade.Operation;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates random calls on an order, most of which are valid in the order's current state. */
final class OrderCallGenerator {
  private static final List<Operation> BEFORE_PAYMENT =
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
          ACCEPT_UNPAID,
          ACCEPT_UNPAID,
          ACCEPT_UNPAID);
  private static final List<Operation> AFTER_PAYMENT =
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
  private static final List<Operation> WHILE_DUE =
      List.of(RECEIVED, PAY, PAY_FROM_BALANCE, REINSTATED, WRITE_OFF, COLLECT, COLLECT_PART);
  private static final List<Operation> ON_INVOICE =
      List.of(
          RECEIVED,
          RECEIVED,
          RECEIVED,
          WRITE_OFF,
          WRITE_OFF,
          WRITE_OFF,
          REFUND_ITEMS,
          REFUND_ITEMS,
          REVERSED,
          VOID_SHIPMENT,
          WAIVE_PART);
  private static final List<Operation> ANY = List.of(Operation.values());

  private final Random random;
  private int names;

  OrderCallGenerator(Random random) {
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

  /** Returns zero with probability 2/3, and otherwise a random number from 1 to {@code max}. */
  long sometimes(long max) {
    return oneIn(3) ? upTo(max) : 0;
  }

  String name(String prefix) {
    return prefix + ++names;
  }

  String reason() {
    return oneIn(4) ? name("ticket ") : null;
  }

  Operation verb(ExpectedOrder order) {
    if (oneIn(4)) {
      return oneOf(ANY);
    } else if (order.awaitsPayment()) {
      return oneOf(BEFORE_PAYMENT);
    } else if (order.isUnpaid() && !oneIn(4)) {
      return oneOf(order.hasUnitsToShip() ? List.of(SHIP, SHIP, SHIP_PART) : ON_INVOICE);
    } else if (order.isPaidByReturn && oneIn(3)) {
      return RETURN_ALL_UNPAID;
    }
    return oneOf(order.money.due() > 0 && oneIn(3) ? WHILE_DUE : AFTER_PAYMENT);
  }

  /**
   * Returns a call with random arguments, or null if the operation does not apply to the order.
   * Does not support operations that need an id from the engine.
   */
  Call call(Operation verb, ExpectedOrder order, Instant now) {
    long price = order.invoice.amount();
    Item item = oneOf(order.invoice.items);
    return switch (verb) {
      case RECEIVED -> receipt(order);
      case REFUNDED, REVERSED, REINSTATED -> event(verb, order);
      case REFUND_FAILED -> failure(order);
      case PAY_FROM_BALANCE, REFUND -> call(verb, order, 0, 0, amount(verb, order, price));
      case WAIVE, WAIVE_PART, COLLECT, COLLECT_PART ->
          event(verb, order, null, name("key "), upTo(order.money.due()));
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

  Call call(Operation verb, ExpectedOrder order, long subject, long units, long amount) {
    return new Call(verb, order.id, subject, units, amount, null, null, reason());
  }

  private long amount(Operation verb, ExpectedOrder order, long price) {
    if (verb == PAY_FROM_BALANCE) {
      return oneOf(List.of(0L, price, upTo(price), upTo(price)));
    }
    long left = price - order.invoice.refunded();
    return Math.max(1, oneOf(List.of(left, order.money.due(), upTo(left), upTo(left / 4), 100L)));
  }

  /**
   * Returns a call that voids a random shipment, or null if the shipment's reference is ambiguous.
   */
  private Call voiding(ExpectedOrder order) {
    String reference = oneOf(order.parcels).reference();
    return order.parcels(reference).size() > 1
        ? null
        : new Call(VOID_SHIPMENT, order.id, 0, 0, 0, null, reference, reason());
  }

  private Call itemRefund(ExpectedOrder order, Item item) {
    long shipped = item.left() - item.toShip;
    boolean isShipped = item.toShip == 0 || (shipped > 0 && oneIn(2));
    long units = isShipped ? shipped : item.toShip;
    Operation origin = isShipped ? REFUND_SHIPPED : REFUND_UNSHIPPED;
    Operation verb = shipped > 0 && item.toShip > 0 ? origin : REFUND_ITEMS;
    return call(
        verb,
        order,
        item.line.option(),
        oneIn(2) ? Math.max(1, units) : upTo(units),
        sometimes(item.line.price()));
  }

  /**
   * Returns a random payment of the order. Returns a new payment instead if the order has none, or
   * with probability {@code 1/newOneIn}.
   */
  private ExpectedPayment payment(ExpectedOrder order, int newOneIn) {
    List<ExpectedPayment> known = List.copyOf(order.money.payments.values());
    return known.isEmpty() || oneIn(newOneIn) ? new ExpectedPayment(name("pi_")) : oneOf(known);
  }

  private Call receipt(ExpectedOrder order) {
    ExpectedPayment payment = payment(order, 2);
    long due = order.money.due() > 0 ? order.money.due() : order.invoice.amount();
    long more = oneOf(List.of(due, due, due, upTo(due), upTo(due), due + upTo(500), 0L));
    if (order.isUnpaid() && !order.awaitsPayment() && oneIn(2)) {
      more = upTo(due);
    }
    return event(RECEIVED, order, payment.id, payment.id, Math.max(1, payment.received + more));
  }

  private Call event(Operation verb, ExpectedOrder order) {
    ExpectedPayment payment = payment(order, 12);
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

  private Call failure(ExpectedOrder order) {
    ExpectedPayment payment = payment(order, 12);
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

  private Call event(Operation verb, ExpectedOrder order, String payment, String id, long amount) {
    return new Call(verb, order.id, 0, 0, amount, payment, id, reason());
  }
}
