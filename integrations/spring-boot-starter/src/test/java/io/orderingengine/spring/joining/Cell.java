package io.orderingengine.spring.joining;

import io.orderingengine.spring.joining.Setup.Manager;
import java.util.ArrayList;
import java.util.List;

/** One call of the engine: where it runs, in which scope, and what rolls back afterwards. */
record Cell(Place place, Call call, Ending ending) {
  /** The propagation of the method that calls the engine; {@code DIRECT} has no scope. */
  enum Call {
    DIRECT,
    REQUIRED,
    REQUIRES_NEW,
    NESTED,
    SUPPORTS,
    MANDATORY,
    NOT_SUPPORTED,
    NEVER
  }

  enum Ending {
    COMMIT,
    CALL_ROLLS_BACK,
    PLACE_ROLLS_BACK
  }

  static List<Cell> all(Setup setup, Joining joining) {
    var cells = new ArrayList<Cell>();
    for (Place place : Place.values()) {
      for (Call call : Call.values()) {
        for (Ending ending : Ending.values()) {
          cells.add(new Cell(place, call, ending));
        }
      }
    }
    return cells.stream().filter(cell -> cell.hasCall(setup) && cell.hasEnding(joining)).toList();
  }

  /**
   * Selects three calls everywhere, and all that Spring allows inside and outside a transaction.
   */
  private boolean hasCall(Setup setup) {
    boolean isOutside = place == Place.NO_TRANSACTION;
    boolean isInside = place == Place.IN_OWN;
    return switch (call) {
      case DIRECT, REQUIRED, REQUIRES_NEW -> true;
      case SUPPORTS, NOT_SUPPORTED -> isOutside || isInside;
      case NESTED -> isOutside || (isInside && setup.manager() == Manager.JDBC);
      case MANDATORY -> isInside;
      case NEVER -> isOutside;
    };
  }

  /** Spring ignores the rollback of a participant once the commit has begun, so that is no cell. */
  private boolean hasEnding(Joining joining) {
    boolean isTooLate =
        call == Call.REQUIRED && (place.isFinished() || place == Place.BEFORE_COMMIT);
    return switch (ending) {
      case COMMIT -> true;
      case PLACE_ROLLS_BACK -> place.canRollBack();
      case CALL_ROLLS_BACK -> call == Call.DIRECT ? joining == Joining.MANUAL : !isTooLate;
    };
  }

  boolean joinsPlace() {
    return place.isOpen() && call != Call.REQUIRES_NEW && call != Call.NOT_SUPPORTED;
  }

  /** Returns whether the command runs in an open Spring transaction on the engine's database. */
  boolean isInTransaction() {
    return joinsPlace()
        || call == Call.REQUIRES_NEW
        || call == Call.NESTED
        || (call == Call.REQUIRED && !place.isFinished());
  }

  /** Returns whether the command's own transaction rolls back. */
  boolean isUndone(Joining joining) {
    return switch (ending) {
      case COMMIT -> false;
      case CALL_ROLLS_BACK -> joining == Joining.MANUAL || isInTransaction();
      case PLACE_ROLLS_BACK -> joining != Joining.MANUAL && joinsPlace();
    };
  }

  @Override
  public String toString() {
    return place + " " + call + " " + ending;
  }
}
