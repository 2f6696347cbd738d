package io.orderingengine.explorer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A breadth-first search over all sequences of actions, which visits each state once. */
final class Explorer {
  /** The starting states. Their actions do not count towards the depth. */
  private static final List<Path> STARTS =
      List.of(
          new Path(SmallShop.Cart.OWN_DISCOUNT, List.of()),
          new Path(SmallShop.Cart.POINTS_AND_COUPON, List.of()),
          new Path(SmallShop.Cart.POINTS_AND_COUPON, List.of(ShopAction.PAY_BY_CARD)),
          new Path(
              SmallShop.Cart.CARD_ONLY, List.of(ShopAction.PAY_BY_CARD, ShopAction.SHIP_REST)));

  /** The length of the longest audited sequence. An audit takes ten times as long as the rules. */
  private static final int MAX_AUDITED = 3;

  private final Supplier<OrderingStore> stores;
  private final Set<ShopAction> actions;

  /** The digests of the visited states. */
  private final Set<UUID> seen = new HashSet<>();

  /** The shortest sequence that breaks each rule. */
  private final Map<String, Path> findings = new TreeMap<>();

  record Path(SmallShop.Cart cart, List<ShopAction> actions) {
    Path then(ShopAction next) {
      return new Path(cart, Stream.concat(actions.stream(), Stream.of(next)).toList());
    }
  }

  Explorer(Supplier<OrderingStore> stores, Set<ShopAction> actions) {
    this.stores = stores;
    this.actions = actions;
  }

  /** Searches until the depth is reached or the time is over, and returns the broken rules. */
  Map<String, Path> explore(int maxDepth, Duration time) {
    long end = System.nanoTime() + time.toNanos();
    List<Path> frontier = STARTS.stream().filter(this::visit).toList();
    for (int depth = 1; depth <= maxDepth; depth++) {
      List<Path> next = new ArrayList<>();
      for (Path path : frontier) {
        if (System.nanoTime() - end > 0) {
          System.out.printf("depth %s, incomplete: %s states%n", depth, seen.size());
          return findings;
        }
        actions.stream().map(path::then).filter(this::visit).forEach(next::add);
      }
      System.out.printf("depth %s: %s states%n", depth, seen.size());
      frontier = next;
    }
    return findings;
  }

  /** Runs a sequence in a new shop, and returns whether it has reached a new state. */
  private boolean visit(Path path) {
    var shop = new SmallShop(path.cart(), stores.get());
    try (shop.engine) {
      path.actions().forEach(shop::perform);
      boolean isNew =
          seen.add(UUID.nameUUIDFromBytes((path.cart() + shop.state()).getBytes(UTF_8)));
      if (isNew) {
        shop.require(
            path.actions().size() > MAX_AUDITED || shop.engine.audit().isClean(),
            "the audit is clean");
        new Shopkeeper(shop, actions.contains(ShopAction.WRITE_OFF)).inspect();
      }
      shop.brokenRules.forEach(rule -> findings.putIfAbsent(rule, path));
      return isNew;
    } catch (RuntimeException thrown) {
      findings.putIfAbsent(thrown.toString(), path);
      return false;
    }
  }
}
