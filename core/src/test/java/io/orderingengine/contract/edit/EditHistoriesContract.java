package io.orderingengine.contract.edit;

import io.orderingengine.contract.support.StoreContract;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares random histories of an edited order with the reference model and its books. */
abstract class EditHistoriesContract extends StoreContract {
  static IntStream seeds() {
    int from = Integer.getInteger("edits.from", 0);
    return IntStream.range(from, from + Integer.getInteger("edits.seeds", EditStart.ALL.size()));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("storage")
  void engineAgreesWithTheModel(int seed) {
    var random = new SplittableRandom(seed);
    EditStart start = EditStart.ALL.get(seed % EditStart.ALL.size());
    List<EditAction> actions = List.of(EditAction.values());
    List<EditAction> done = new ArrayList<>();
    try (var order = new EditedOrder(start, fixture.open(), engine -> engine)) {
      while (done.size() < 20) {
        EditAction action = actions.get(random.nextInt(actions.size()));
        if (!action.isFinal() || done.size() >= 14) {
          done.add(action);
          order.perform(action);
          if (done.size() % 4 == 0) {
            order.check();
          }
        }
      }
      order.end();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError("seed %s, %s %s: %s".formatted(seed, start, done, failure), failure);
    }
  }
}
