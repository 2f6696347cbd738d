package io.orderingengine.contract.calls;

import org.junit.jupiter.api.Nested;

/** The tests of what all calls share: arguments, ids, pages, replays and bulk jobs. */
public abstract class CallContracts {

  @Nested
  class Arguments extends ArgumentsContract {}

  @Nested
  class FarTimes extends FarTimesContract {}

  @Nested
  class Pages extends PagesContract {}

  @Nested
  class Replays extends ReplaysContract {}

  @Nested
  class Bulk extends BulkContract {}

  @Nested
  class ExternalIds extends ExternalIdsContract {}

  @Nested
  class IdSearch extends IdSearchContract {}
}
