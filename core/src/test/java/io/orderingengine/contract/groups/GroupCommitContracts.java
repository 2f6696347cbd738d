package io.orderingengine.contract.groups;

import org.junit.jupiter.api.Nested;

/** The tests of group commit. */
public abstract class GroupCommitContracts {

  @Nested
  class Groups extends GroupsContract {}

  @Nested
  class GroupDecisions extends GroupDecisionsContract {}

  @Nested
  class GroupFailures extends GroupFailuresContract {}

  @Nested
  class GroupEnds extends GroupEndsContract {}

  @Nested
  class GroupStages extends GroupStagesContract {}

  @Nested
  class GroupedAfterSales extends GroupedAfterSalesContract {}

  @Nested
  class CachedRows extends CachedRowsContract {}
}
