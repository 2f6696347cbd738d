package io.orderingengine.contract.orders;

import org.junit.jupiter.api.Nested;

/** The tests of reading an order, and changing what it says. */
public abstract class OrderContracts {

  @Nested
  class Details extends DetailsContract {}

  @Nested
  class History extends HistoryContract {}

  @Nested
  class HistorySequence extends HistorySequenceContract {}

  @Nested
  class Metadata extends MetadataContract {}

  @Nested
  class ConditionalCommands extends ConditionalCommandsContract {}

  @Nested
  class OrderQuery extends OrderQueryContract {}

  @Nested
  class Accounts extends AccountsContract {}

  @Nested
  class ClosedMark extends ClosedMarkContract {}

  @Nested
  class FeatureInteractions extends FeatureInteractionsContract {}
}
