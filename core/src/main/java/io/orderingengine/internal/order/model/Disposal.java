package io.orderingengine.internal.order.model;

/** What happens to the remaining units of a cancelled order. */
public enum Disposal {
  RESTOCK,

  /** The units are lost. If parcels have come back, only their units are. */
  DISCARD;

  void release(Goods goods, Effects effects) {
    boolean hasShipped = goods.hasShippedUnits();
    for (Line line : goods.lines()) {
      Units units = line.units();
      if (this == RESTOCK) {
        effects.add(new Effects.Restock(line.optionId(), units.remaining(), units.withCustomer()));
      } else if (hasShipped) {
        effects.add(new Effects.Restock(line.optionId(), units.toShip(), 0));
        effects.add(new Effects.Discard(line.optionId(), units.withCustomer(), 0));
      } else {
        effects.add(new Effects.Discard(line.optionId(), units.remaining(), units.toShip()));
      }
      effects.add(new Effects.ReverseSale(line.id(), units.remaining()));
    }
  }
}
