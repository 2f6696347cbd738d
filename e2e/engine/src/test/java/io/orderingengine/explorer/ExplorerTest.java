package io.orderingengine.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.edit.EditAction;
import io.orderingengine.contract.edit.EditedOrder;
import io.orderingengine.contract.wallet.Wallet;
import io.orderingengine.contract.wallet.WalletAction;
import io.orderingengine.memory.InMemoryStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link Explorer}. {@code -Dexplorer.minutes} searches as deep as that time allows. */
@Tag("everything")
class ExplorerTest {
  private static final Integer MINUTES = Integer.getInteger("explorer.minutes");

  @Test
  void noSequenceBreaksTheShopkeepersRules() {
    var explorer = new Explorer(InMemoryStore::create);
    assertThat(
            MINUTES == null
                ? explorer.explore(Integer.getInteger("explorer.depth", 2), Duration.ofDays(1))
                : explorer.explore(Integer.MAX_VALUE, Duration.ofMinutes(MINUTES)))
        .isEmpty();
  }

  @Test
  void everyWalletMatchesItsModelAndHasAWayOut() {
    Set<String> seen = new HashSet<>();
    List<WalletPath> frontier = WalletPath.STARTS;
    for (int depth = 0; depth < Integer.getInteger("explorer.depth", 2); depth++) {
      frontier =
          frontier.stream()
              .flatMap(path -> Stream.of(WalletAction.values()).map(path::then))
              .filter(path -> isNewAndSound(path, seen))
              .toList();
    }
    System.out.printf("%s states of wallets%n", seen.size());
    assertThat(frontier).isNotEmpty();
  }

  private static boolean isNewAndSound(WalletPath path, Set<String> seen) {
    try (Wallet wallet = path.run(InMemoryStore.create(), engine -> engine)) {
      wallet.check();
      boolean isNew = seen.add(wallet.state());
      if (isNew) {
        wallet.end();
      }
      return isNew;
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(path + ": " + failure, failure);
    }
  }

  @Test
  void everyEditedOrderMatchesItsModelAndHasAWayOut() {
    Set<String> seen = new HashSet<>();
    List<EditPath> frontier = EditPath.STARTS;
    for (int depth = 0; depth < Integer.getInteger("explorer.depth", 2); depth++) {
      frontier =
          frontier.stream()
              .flatMap(path -> Stream.of(EditAction.values()).map(path::then))
              .filter(path -> isNewAndSound(path, seen))
              .toList();
    }
    System.out.printf("%s states of edited orders%n", seen.size());
    assertThat(frontier).isNotEmpty();
  }

  private static boolean isNewAndSound(EditPath path, Set<String> seen) {
    try (EditedOrder order = path.run(InMemoryStore.create(), engine -> engine)) {
      order.check();
      boolean isNew = seen.add(order.state());
      if (isNew) {
        order.end();
      }
      return isNew;
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(path + ": " + failure, failure);
    }
  }
}
