package io.orderingengine.contract;

import io.orderingengine.contract.groups.GroupCommitContracts;
import org.junit.jupiter.api.Nested;

/**
 * The complete store contract. To test a store, extend this class and implement {@link
 * #newFixture}. The subclass also runs any tests that later versions add.
 *
 * <p>The tests with the tag {@code storage} cover what a store can get wrong: guards, commits,
 * keys, queries and races. The other tests check rules that are the same on every store.
 *
 * <p>The suite prints the engine's log only for failed tests, unless you configure logging.
 */
public abstract class StoreContractSuite extends CommandContractSuite {
  @Nested
  class AboutGroups extends GroupCommitContracts {}
}
