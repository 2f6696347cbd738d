package io.orderingengine.contract.shipping;

import org.junit.jupiter.api.Nested;

/** The tests of parcels and holds. */
public abstract class ShippingContracts {

  @Nested
  class WholeShipment extends WholeShipmentContract {}

  @Nested
  class Parcels extends ParcelsContract {}

  @Nested
  class ParcelLookup extends ParcelLookupContract {}

  @Nested
  class Holds extends HoldsContract {}

  @Nested
  class BulkShipping extends BulkShippingContract {}

  @Nested
  class LateFacts extends LateFactsContract {}
}
