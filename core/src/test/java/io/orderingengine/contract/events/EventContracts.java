package io.orderingengine.contract.events;

import org.junit.jupiter.api.Nested;

/** The tests of events and their delivery. */
public abstract class EventContracts {

  @Nested
  class Events extends EventsContract {}

  @Nested
  class EventOutages extends EventOutagesContract {}

  @Nested
  class ShopSwitches extends ShopSwitchesContract {}
}
