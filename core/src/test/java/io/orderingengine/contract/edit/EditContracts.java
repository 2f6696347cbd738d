package io.orderingengine.contract.edit;

import org.junit.jupiter.api.Nested;

/** The tests of edits of an order. */
public abstract class EditContracts {

  @Nested
  class Edits extends EditsContract {}

  @Nested
  class EditHistories extends EditHistoriesContract {}
}
