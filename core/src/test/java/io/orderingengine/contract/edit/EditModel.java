package io.orderingengine.contract.edit;

import io.orderingengine.order.OrderState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Stream;

/** What the shop and the customer have agreed on. No amount comes from the engine. */
final class EditModel {
  static final long FEE = 400;

  enum Item {
    COAT(3_000),
    LARGE_COAT(4_000),
    MUG(1_000);

    final long price;

    Item(long price) {
      this.price = price;
    }
  }

  /** An edit of at most one unit in each direction. Either item may be null. */
  record Wish(Item added, Item removed, long fee, boolean isFromBalance) {}

  private final EditStart start;

  /** What each unit that the customer keeps has cost, the newest last. */
  private final Map<Item, Deque<Long>> units = new EnumMap<>(Item.class);

  private long fee;

  /** The money towards the pending edit, or towards an invoice. */
  private long received;

  Wish pending;
  boolean isPaid;
  boolean isShipped;
  boolean isHeld;
  boolean isCancelled;

  EditModel(EditStart start) {
    this.start = start;
    Stream.of(Item.values()).forEach(item -> units.put(item, new ArrayDeque<>()));
    Stream.of(Item.COAT, Item.COAT, Item.MUG)
        .forEach(item -> units.get(item).add(start.gross(item.price * 9 / 10)));
    fee = start.gross(FEE);
    isPaid = start.paid() != EditStart.Paid.NOT_YET;
  }

  long count(Item item) {
    return isCancelled ? 0 : units.get(item).size();
  }

  long count() {
    return Stream.of(Item.values()).mapToLong(this::count).sum();
  }

  long taken(Item item) {
    return count(item) + (pending != null && pending.added == item ? 1 : 0);
  }

  private long value(Item item) {
    return units.get(item).stream().mapToLong(Long::longValue).sum();
  }

  long price() {
    return isCancelled ? 0 : fee + Stream.of(Item.values()).mapToLong(this::value).sum();
  }

  long revenue(Item item) {
    return isPaid && !isCancelled ? value(item) : 0;
  }

  long revenue() {
    return isPaid ? price() : 0;
  }

  /** Returns the money that the shop may hold. */
  long held() {
    return revenue() + received;
  }

  long due() {
    if (pending != null) {
      return difference(pending) - received;
    }
    return isPaid ? 0 : price() - received;
  }

  boolean takes(Wish wish) {
    return !isCancelled
        && !isShipped
        && pending == null
        && (wish.removed == null
            || (count(wish.removed) > 0 && (wish.added != null || count() > 1)));
  }

  long difference(Wish wish) {
    long added = start.gross(wish.fee + (wish.added == null ? 0 : wish.added.price));
    return added - (wish.removed == null ? 0 : units.get(wish.removed).getLast());
  }

  void edit(Wish wish) {
    if (isPaid && !wish.isFromBalance && difference(wish) > 0) {
      pending = wish;
    } else {
      apply(wish);
      receive(0);
    }
  }

  private void apply(Wish wish) {
    fee += start.gross(wish.fee);
    if (wish.added != null) {
      units.get(wish.added).add(start.gross(wish.added.price));
    }
    if (wish.removed != null) {
      units.get(wish.removed).removeLast();
    }
  }

  /** Keeps as much of a payment as is due. */
  void receive(long amount) {
    if (isCancelled || (isPaid && pending == null)) {
      return;
    }
    received += amount;
    if (due() <= 0) {
      if (pending != null) {
        apply(pending);
      }
      isPaid = true;
      pending = null;
      received = 0;
    }
  }

  void drop() {
    received = pending == null ? received : 0;
    pending = null;
  }

  void takeBack(Item item) {
    units.get(item).removeLast();
    receive(0);
  }

  void cancel() {
    pending = null;
    received = 0;
    isCancelled = true;
  }

  OrderState state() {
    if (isCancelled) {
      return OrderState.CANCELLED;
    } else if (pending != null) {
      return OrderState.AWAITING_PAYMENT;
    } else if (isShipped) {
      return isPaid ? OrderState.SHIPPED : OrderState.SHIPPED_UNPAID;
    }
    return isHeld ? OrderState.ON_HOLD : OrderState.AWAITING_SHIPMENT;
  }

  @Override
  public String toString() {
    return Arrays.asList(start, units, fee, received, pending, isPaid, state(), isHeld).toString();
  }
}
