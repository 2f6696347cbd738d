package io.orderingengine.explorer;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/** Where each unit really is. The warehouse sends parcels without asking the engine. */
final class Warehouse {
  enum Direction {
    LEFT,
    RETURNED,
    REFUSED
  }

  record Movement(Direction direction, long units) {}

  record Count(long units, Instant time) {}

  /** The movements that the shop has not recorded yet, oldest first. */
  final Queue<Movement> unrecorded = new ArrayDeque<>();

  /** The units of each parcel that the customer has, oldest first. */
  final List<Long> parcels = new ArrayList<>();

  long shelf = 3;

  /** The units that a supplier has promised, and the shop has put on sale. */
  long expected;

  /** The units that the customer still waits for. */
  long toPack = Cart.UNITS;

  /** Whether units have gone missing, so that only a count can give the exact stock. */
  boolean hasLosses;

  /** A count that the shop has not recorded yet, or null. */
  Count lateCount;

  Instant countedAt = Instant.EPOCH;

  long withCustomer() {
    return parcels.stream().mapToLong(units -> units).sum();
  }

  boolean canSend(long units) {
    return units > 0 && units <= Math.min(shelf, toPack);
  }

  void send(long units) {
    shelf -= units;
    toPack -= units;
    parcels.add(units);
    unrecorded.add(new Movement(Direction.LEFT, units));
  }

  /** Throws units of a pre-order away: first those that nobody will send, and then the shelf's. */
  void discardPreOrdered(long units) {
    long real = Math.max(0, units - Math.max(0, toPack - shelf - expected));
    expected -= Math.max(0, real - shelf);
    shelf -= Math.min(shelf, real);
  }

  void receiveOneUnit() {
    shelveOneUnit();
    unrecorded.add(new Movement(Direction.RETURNED, 1));
  }

  void shelveOneUnit() {
    shelf++;
    discardOneUnit();
  }

  /** Takes a unit from the customer, without putting the unit on the shelf. */
  void discardOneUnit() {
    parcels.set(0, parcels.get(0) - 1);
    parcels.removeIf(units -> units == 0);
  }

  void receiveLastParcel() {
    unrecorded.add(new Movement(Direction.REFUSED, shelveLastParcel()));
  }

  void receiveAllParcels() {
    shelf += withCustomer();
    unrecorded.add(new Movement(Direction.REFUSED, withCustomer()));
    parcels.clear();
  }

  long lastParcel() {
    return parcels.get(parcels.size() - 1);
  }

  long shelveLastParcel() {
    long units = parcels.remove(parcels.size() - 1);
    shelf += units;
    return units;
  }

  List<Object> state() {
    Long counted = lateCount == null ? null : lateCount.units();
    return Arrays.asList(unrecorded, parcels, shelf, expected, toPack, hasLosses, counted);
  }
}
