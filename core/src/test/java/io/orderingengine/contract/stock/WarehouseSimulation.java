package io.orderingengine.contract.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.refunds.RandomOrderCommands;
import io.orderingengine.contract.stock.ShelfModel.Count;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * One random sequence of orders, shipments and stock counts, run on two engines and checked against
 * the model after each step. Not thread-safe.
 */
final class WarehouseSimulation {
  private static final int STEPS = 100;
  private static final int RECENT_ORDERS = 4;
  private static final long OPENING_BALANCE = 1_000_000;

  private final Random random;
  private final ContractClock clock;
  private final OrderingEngine first;
  private final OrderingEngine second;
  private final InterleavingStore secondStore;
  private final UserId user;
  private final List<ShelfModel> shelves = new ArrayList<>();
  private final List<WarehouseOrderModel> orders = new ArrayList<>();
  private final Set<WarehouseOrderModel> touched = new LinkedHashSet<>();
  private final List<Count> counts = new ArrayList<>();
  private final List<String> log = new ArrayList<>();

  WarehouseSimulation(
      long seed, StoreContract shop, OrderingEngine second, InterleavingStore secondStore) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.clock = shop.clock;
    this.first = shop.engine;
    this.second = second;
    this.secondStore = secondStore;
    this.user = shop.user(OPENING_BALANCE);
    for (long price : new long[] {7, 100}) {
      long units = 2L + random.nextInt(12);
      shelves.add(new ShelfModel(shop.option(price, units), price, units));
    }
  }

  /** Returns the log of the steps so far. The first word of each entry is the kind of step. */
  List<String> log() {
    return log;
  }

  void run() {
    for (int i = 0; i < STEPS; i++) {
      tick();
      step(random.nextBoolean() ? first : second);
      assertMatches();
    }
    reconcile();
  }

  private void tick() {
    clock.advance(Duration.ofSeconds(1));
  }

  private void log(String text) {
    log.add(text + " at " + clock.instant());
  }

  private <T> T randomOfLast(int number, List<T> all) {
    return all.get(all.size() - 1 - random.nextInt(Math.min(number, all.size())));
  }

  private ShelfModel anyShelf() {
    return randomOfLast(shelves.size(), shelves);
  }

  private void step(OrderingEngine engine) {
    switch (random.nextInt(40)) {
      case 0, 1 -> moveUnrecorded(anyShelf());
      case 2, 3 -> counts.add(count(anyShelf()));
      case 4, 5, 6 -> sendLateCount(engine);
      case 7 -> countNow(engine, anyShelf());
      case 8 -> countAndShipAtTheSameInstant(engine);
      case 9, 10 -> interleave(() -> sendLateCount(second), () -> trade(first));
      case 11 -> interleave(() -> countNow(second, anyShelf()), this::runCommandThatMovesNoUnits);
      case 12, 13 ->
          interleave(
              () -> onAnyOrder(second, RandomOrderCommands::runAny), () -> sendLateCount(first));
      case 14 -> countEmptyShelfDuringWriteOff();
      default -> trade(engine);
    }
  }

  private void trade(OrderingEngine engine) {
    switch (random.nextInt(28)) {
      case 0, 1, 2, 3, 4, 9 -> order(engine);
      case 5, 6, 10 -> adjust(engine, anyShelf(), 1 + random.nextInt(9));
      case 7 -> breakUnits(engine, anyShelf());
      case 8 -> expire(engine);
      default -> onAnyOrder(engine, RandomOrderCommands::runAny);
    }
  }

  /**
   * Runs a command that moves no physical units. Only such a command can safely race with a stock
   * count that has no timestamp, because the engine can apply the command and the stock count in
   * either order.
   */
  private void runCommandThatMovesNoUnits() {
    if (random.nextBoolean()) {
      order(first);
    } else {
      onAnyOrder(first, RandomOrderCommands::voidAllMistakes);
    }
  }

  /**
   * Runs the command {@code slow}, which uses the second engine. Just before that command commits
   * or queries the stock, runs the command {@code fast}, which uses the first engine.
   */
  private void interleave(Runnable slow, Runnable fast) {
    Runnable overtaking =
        () -> {
          log("overtaken");
          fast.run();
        };
    if (random.nextInt(3) == 0) {
      secondStore.beforeNextQuery("stockSince", overtaking);
    } else {
      secondStore.beforeNextCommit(overtaking);
    }
    slow.run();
    secondStore.clearPendingCommands();
  }

  private void onAnyOrder(OrderingEngine engine, Consumer<RandomOrderCommands> command) {
    List<WarehouseOrderModel> open =
        orders.stream().filter(o -> o.finalState == null && o.value() > 0).toList();
    if (!open.isEmpty()) {
      command.accept(commands(engine, randomOfLast(RECENT_ORDERS, open)));
    }
  }

  private RandomOrderCommands commands(OrderingEngine engine, WarehouseOrderModel order) {
    touched.add(order);
    return new RandomOrderCommands(random, engine.orders(), order, clock.instant(), this::log);
  }

  private StockLevel level(ShelfModel shelf) {
    return first.catalog().stockLevel(shelf.option).orElseThrow();
  }

  private void order(OrderingEngine engine) {
    Map<ShelfModel, Long> cart = new LinkedHashMap<>();
    cart.put(anyShelf(), 1 + random.nextLong(5));
    cart.put(anyShelf(), 1 + random.nextLong(4));
    Checkout checkout = Checkout.by(user);
    boolean isInStock = true;
    for (Map.Entry<ShelfModel, Long> item : cart.entrySet()) {
      checkout = checkout.item(item.getKey().option, item.getValue());
      isInStock &= item.getValue() <= level(item.getKey()).available();
    }
    boolean isPaid = random.nextBoolean();
    Outcome<Order> outcome =
        isPaid ? engine.orders().checkout(checkout) : engine.orders().place(checkout);
    assertThat(outcome.isAccepted()).as("%s", outcome).isEqualTo(isInStock);
    if (isInStock) {
      placed(engine, new WarehouseOrderModel(outcome.orElseThrow().id(), cart, isPaid));
    }
  }

  private void placed(OrderingEngine engine, WarehouseOrderModel order) {
    orders.add(order);
    touched.add(order);
    if (!order.isPaid && random.nextBoolean()) {
      engine.orders().acceptUnpaid(order.id).orElseThrow();
      order.isAccepted = true;
    }
    List<String> items = order.lines.stream().map(l -> l.quantity + "x" + l.shelf.option).toList();
    log("order " + order.id + " " + items + " " + order.state());
  }

  private void expire(OrderingEngine engine) {
    clock.advance(StoreContract.UNPAID_FOR.plusSeconds(1));
    List<WarehouseOrderModel> overdue =
        orders.stream().filter(order -> order.state() == OrderState.AWAITING_PAYMENT).toList();
    overdue.forEach(order -> log("expiry of order " + order.id));
    assertThat(StoreContract.expire(engine)).as("expired orders").isEqualTo(overdue.size());
    overdue.forEach(order -> order.finalState = OrderState.EXPIRED);
    touched.addAll(overdue);
  }

  private void adjust(OrderingEngine engine, ShelfModel shelf, long difference) {
    log("adjust " + shelf.option + " by " + difference);
    engine.catalog().adjustStock(shelf.option, difference).orElseThrow();
    shelf.move(difference);
  }

  private void breakUnits(OrderingEngine engine, ShelfModel shelf) {
    long most = Math.min(shelf.units(), level(shelf).available());
    if (most > 0) {
      adjust(engine, shelf, -1 - random.nextLong(most));
    }
  }

  private void moveUnrecorded(ShelfModel shelf) {
    moveUnrecorded(shelf, Math.max(-shelf.units(), random.nextInt(11) - 5));
  }

  private void moveUnrecorded(ShelfModel shelf, long difference) {
    if (difference != 0) {
      log("unnoticed " + difference + " of " + shelf.option);
      shelf.moveUnrecorded(difference, clock.instant());
    }
  }

  private Count count(ShelfModel shelf) {
    log("counted " + shelf.units() + " of " + shelf.option);
    return new Count(shelf, shelf.units(), clock.instant());
  }

  private void countNow(OrderingEngine engine, ShelfModel shelf) {
    var count = new Count(shelf, shelf.units(), clock.instant());
    log("countWithoutTime " + count.units() + " of " + shelf.option);
    shelf.arrived(count);
    engine.catalog().setStockOnHand(shelf.option, count.units()).orElseThrow();
  }

  /**
   * Sends one of the last three stock counts to the engine. The count may be outdated or a
   * duplicate.
   */
  private void sendLateCount(OrderingEngine engine) {
    if (!counts.isEmpty()) {
      send(engine, randomOfLast(3, counts));
    }
  }

  private void send(OrderingEngine engine, Count count) {
    ProductOptionId option = count.shelf().option;
    log("lateCount " + count.units() + " of " + option + " from " + count.at());
    engine.catalog().setStockOnHand(option, count.units(), count.at()).orElseThrow();
    count.shelf().arrived(count);
  }

  private void countAndShipAtTheSameInstant(OrderingEngine engine) {
    counts.add(count(anyShelf()));
    onAnyOrder(engine, commands -> commands.ship(random.nextBoolean()));
  }

  private void countEmptyShelfDuringWriteOff() {
    WarehouseOrderModel order = orders.isEmpty() ? null : randomOfLast(1, orders);
    if (order == null || order.finalState != null || order.hasShipped()) {
      return;
    }
    ShelfModel shelf = order.lines.get(0).shelf;
    moveUnrecorded(shelf, -shelf.units());
    tick();
    interleave(
        () -> countNow(second, shelf), () -> commands(first, order).cancel(/* restocks= */ false));
    assertThat(level(shelf).onHand()).as("on hand after a count of zero").isZero();
  }

  /**
   * Voids all mistaken shipments and records a stock count for each shelf. Then asserts that the
   * stock on hand equals the number of physical units.
   */
  private void reconcile() {
    expire(first);
    tick();
    List<Count> last = shelves.stream().map(this::count).toList();
    tick();
    orders.forEach(order -> commands(first, order).voidAllMistakes());
    last.forEach(count -> send(second, count));
    assertMatches();
    shelves.forEach(shelf -> assertThat(level(shelf).onHand()).isEqualTo(shelf.units()));
  }

  private void assertMatches() {
    shelves.forEach(shelf -> shelf.assertInvariants(level(shelf)));
    if (!touched.isEmpty()) {
      touched.forEach(order -> order.assertMatches(first.orders()));
      touched.clear();
      assertThat(first.balances().find(user).orElseThrow().amount())
          .as("balance")
          .isEqualTo(
              Money.of(
                  OPENING_BALANCE - orders.stream().mapToLong(WarehouseOrderModel::debited).sum()));
    }
  }
}
