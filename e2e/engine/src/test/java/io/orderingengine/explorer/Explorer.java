package io.orderingengine.explorer;

import static io.orderingengine.explorer.ShopAction.DISPUTE_ALL;
import static io.orderingengine.explorer.ShopAction.OPEN_PAYMENT;
import static io.orderingengine.explorer.ShopAction.PAY_BY_CARD;
import static io.orderingengine.explorer.ShopAction.SHIP_ONE;
import static io.orderingengine.explorer.ShopAction.SHIP_REST;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.explorer.WayOut.Ending;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A breadth-first search over all sequences of steps, which visits each state once. */
public final class Explorer {
  /** The starting states. Their steps do not count towards the depth. */
  public static final List<Path> STARTS =
      List.of(
          Path.of(Cart.OWN_DISCOUNT),
          Path.of(Cart.POINTS_AND_COUPON),
          Path.of(Cart.POINTS_AND_COUPON, OPEN_PAYMENT, ShopAction.NEXT_DAY),
          Path.of(Cart.POINTS_AND_COUPON, PAY_BY_CARD),
          Path.of(Cart.POINTS_AND_COUPON, PAY_BY_CARD, DISPUTE_ALL),
          Path.of(Cart.CARD_ONLY, PAY_BY_CARD, SHIP_REST),
          Path.of(Cart.DELIVERY_FEE, SHIP_ONE, SHIP_REST));

  /** Further starting states, which count as one step, to bound the time of the search. */
  public static final List<Path> SHALLOW_STARTS =
      List.of(
          Path.of(Cart.FREE_DELIVERY),
          Path.of(Cart.STACKED),
          Path.of(Cart.STACKED, PAY_BY_CARD, SHIP_REST, ShopAction.RETURN_ONE),
          Path.of(Cart.OFTEN_CHANGED),
          Path.of(Cart.CARD_ONLY, ShopAction.HOLD),
          Path.of(Cart.TAX_ADDED, ShopAction.ACCEPT_ON_TERMS, SHIP_ONE, ShopAction.HOLD),
          Path.of(Cart.PRE_ORDER, PAY_BY_CARD),
          Path.of(Cart.PRE_ORDER, PAY_BY_CARD, ShopAction.WITHDRAW_INCOMING),
          Path.of(Cart.TAX_INCLUDED, PAY_BY_CARD),
          Path.of(Cart.TAX_INCLUDED, PAY_BY_CARD, ShopAction.REDUCE_PRICE, SHIP_ONE),
          Path.of(Cart.TAX_ADDED, SHIP_REST, ShopAction.REDUCE_PRICE, ShopAction.NEXT_DAY),
          Path.of(Cart.CLAIMED_COUPON, ShopAction.PAY_WITH_POINTS),
          Path.of(Cart.CLAIMED_COUPON),
          Path.of(Cart.CLAIMED_COUPON, ShopAction.REMOVE_COUPON),
          Path.of(Cart.CLAIMED_COUPON, PAY_BY_CARD, ShopAction.CREDIT_SOME),
          Path.of(Cart.CLAIMED_COUPON, PAY_BY_CARD, SHIP_REST, ShopAction.EXCHANGE_DELIVERED),
          Path.of(Cart.CLAIMED_COUPON, SHIP_REST, ShopAction.EXCHANGE_DELIVERED),
          Path.of(Cart.CLAIMED_COUPON, SHIP_REST, ShopAction.WRITE_OFF),
          Path.of(Cart.CLAIMED_COUPON, ShopAction.PAY_HALF_BY_CARD, ShopAction.CANCEL_AS_CREDIT),
          Path.of(
              Cart.CLAIMED_COUPON,
              PAY_BY_CARD,
              ShopAction.CREDIT_ONE,
              SHIP_REST,
              ShopAction.DASHBOARD_REFUND_ALL,
              ShopAction.NEXT_DAY),
          Path.of(
              Cart.CARD_ONLY,
              PAY_BY_CARD,
              ShopAction.REFUND_SOME,
              ShopAction.REFUND_RESPONSE_LOST));

  /** The greatest audited depth. An audit takes ten times as long as the rules. */
  private static final int MAX_AUDITED = 2;

  private final Supplier<OrderingStore> stores;

  /** The digests of the visited states. */
  private final Set<UUID> seen = new HashSet<>();

  /** The debts that a way out has collected. Many states lead to equal debts. */
  private final Set<List<Object>> collectedDebts = new HashSet<>();

  /** The shortest sequence that breaks each rule. */
  private final Map<String, Path> findings = new TreeMap<>();

  public record Path(Cart cart, List<Step> steps) {
    public static Path of(Cart cart, ShopAction... actions) {
      return new Path(cart, Arrays.stream(actions).map(Step::of).toList());
    }

    Path then(Step step) {
      return new Path(cart, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }
  }

  /** A path to a new state, and the steps that are possible there. */
  private record Node(Path path, List<Step> steps) {}

  Explorer(Supplier<OrderingStore> stores) {
    this.stores = stores;
  }

  /** Searches until the depth is reached or the time is over, and returns the broken rules. */
  Map<String, Path> explore(int maxDepth, Duration time) {
    long end = System.nanoTime() + time.toNanos();
    List<Node> frontier = new ArrayList<>();
    for (Path start : STARTS) {
      visit(start, 0, frontier);
    }
    for (int depth = 1; depth <= maxDepth; depth++) {
      List<Node> next = new ArrayList<>();
      if (depth == 1) {
        SHALLOW_STARTS.forEach(start -> visit(start, 0, next));
      }
      for (Node node : frontier) {
        if (System.nanoTime() - end > 0) {
          System.out.printf("depth %s, incomplete: %s states%n", depth, seen.size());
          return findings;
        }
        for (Step step : node.steps()) {
          visit(node.path().then(step), depth, next);
        }
      }
      System.out.printf("depth %s: %s states%n", depth, seen.size());
      frontier = next;
    }
    return findings;
  }

  /** Runs a sequence in a new shop. If the state is new, checks it and adds it to the frontier. */
  private void visit(Path path, int depth, List<Node> frontier) {
    var shop = new SmallShop(path.cart(), stores.get());
    var wayOut = new WayOut(shop, Ending.WRITE_OFF);
    try (shop.engine) {
      int left = path.steps().size();
      for (Step step : path.steps()) {
        shop.rehearses = --left == 0;
        if (depth == 0 && !step.isPossible(shop)) {
          return;
        }
        shop.perform(step);
      }
      shop.rehearses = false;
      if (seen.add(UUID.nameUUIDFromBytes(shop.state().getBytes(UTF_8)))) {
        frontier.add(
            new Node(path, Step.ALL.stream().filter(step -> step.isPossible(shop)).toList()));
        shop.require(depth > MAX_AUDITED || shop.engine.audit().isClean(), "the audit is clean");
        inspect(shop);
        wayOut.follow();
      }
    } catch (RuntimeException thrown) {
      shop.brokenRules.add(thrown.toString());
    }
    report(shop, path, "");
    if (!wayOut.debts().isEmpty() && collectedDebts.add(wayOut.debts())) {
      collect(path, Ending.COLLECT_WHOLE);
      collect(path, Ending.COLLECT_IN_PARTS);
    }
  }

  /** Runs a sequence again, and collects what the first way out has written off. */
  private void collect(Path path, Ending ending) {
    var shop = new SmallShop(path.cart(), stores.get());
    try (shop.engine) {
      path.steps().forEach(shop::perform);
      new WayOut(shop, ending).follow();
    } catch (RuntimeException thrown) {
      shop.brokenRules.add(thrown.toString());
    }
    report(shop, path, ", ending with " + ending);
  }

  private void report(SmallShop shop, Path path, String suffix) {
    for (String rule : shop.brokenRules) {
      if (findings.putIfAbsent(rule, path) == null) {
        System.out.printf("broken: %s, after %s %s%s%n", rule, path.cart(), path.steps(), suffix);
      }
    }
  }

  public static void inspect(SmallShop shop) {
    var shopkeeper = new Shopkeeper(shop);
    shopkeeper.check();
    shopkeeper.checkDays();
    shopkeeper.checkRevenue();
  }
}
