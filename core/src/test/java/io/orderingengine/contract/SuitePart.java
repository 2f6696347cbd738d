package io.orderingengine.contract;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The base of a class that is nested in a {@link CommandContractSuite}. Not API. */
public abstract class SuitePart {

  private @Nullable CommandContractSuite suite;

  @RegisterExtension
  final BeforeEachCallback findSuite =
      context ->
          suite =
              context
                  .getRequiredTestInstances()
                  .findInstance(CommandContractSuite.class)
                  .orElse(null);

  /** Returns a fixture with a new, empty store. Override it to run the class by itself. */
  protected StoreFixture newFixture() {
    return suite().newFixture();
  }

  /** Returns the suite's {@link CommandContractSuite#people}. */
  protected int people() {
    return suite().people();
  }

  /** Returns the suite's {@link CommandContractSuite#sequences}. */
  protected int sequences() {
    return suite().sequences();
  }

  private CommandContractSuite suite() {
    return Objects.requireNonNull(suite, "this class is not nested in a suite");
  }
}
