package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.CommandContractSuite;
import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.model.ModelContract;
import io.orderingengine.memory.InMemoryStore;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The fast and deterministic part of {@link InMemoryStoreTest}, which {@code .ci/soak mutations}
 * runs against each mutant. Surefire does not select this class.
 */
@ExtendWith(MutationSuite.FastTestsOnly.class)
class MutationSuite extends CommandContractSuite {
  @Override
  protected StoreFixture newFixture() {
    InMemoryStore store = InMemoryStore.create();
    return () -> store;
  }

  @Override
  protected int sequences() {
    return 60;
  }

  /** Replaces the model's own test, which searches for rare results and shrinks each failure. */
  @Test
  void engineMatchesModel() {
    for (long seed = 1; seed <= 150; seed++) {
      assertThat(ModelContract.difference(seed, this::newFixture)).as("seed %s", seed).isEmpty();
    }
  }

  static final class FastTestsOnly implements ExecutionCondition {
    private static final Pattern LEFT_OUT =
        Pattern.compile(
            "nested-class:(Races|Events|EventOutages|Guards|Commit|AgainstTheModel)]"
                + "|reportsStayConsistentWith");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return LEFT_OUT.matcher(context.getUniqueId()).find()
          ? ConditionEvaluationResult.disabled("slow, or depends on timing")
          : ConditionEvaluationResult.enabled("fast");
    }
  }
}
