package io.orderingengine.contract.storage;

import org.junit.jupiter.api.Nested;

/** The tests of the store's own interface, and rows that the engine has not written. */
public abstract class StorageContracts {

  @Nested
  class Commit extends CommitContract {}

  @Nested
  class Guards extends GuardsContract {}

  @Nested
  class OrderParts extends OrderPartsContract {}

  @Nested
  class ImportedRows extends ImportedRowsContract {}
}
