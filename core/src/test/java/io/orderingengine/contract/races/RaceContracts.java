package io.orderingengine.contract.races;

import org.junit.jupiter.api.Nested;

/** The tests of concurrent callers. */
public abstract class RaceContracts {

  @Nested
  class Races extends RacesContract {}

  @Nested
  class Overtaken extends OvertakenContract {}

  @Nested
  class OvertakenLookups extends OvertakenLookupsContract {}

  @Nested
  class OvertakenMoney extends OvertakenMoneyContract {}
}
