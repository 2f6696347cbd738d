package io.orderingengine.jdbi.imports;

/**
 * A problem with a row of an existing shop, and what the import does about it.
 *
 * @param row the table and the id, such as {@code order 61}
 * @param value the column and its value, such as {@code status = KEPT}; empty if there is none
 * @param problem what is wrong
 * @param solution what the import does; if the finding is open, what you have to do first
 * @param isOpen whether this finding blocks the copy until you have decided
 */
public record ImportFinding(
    String row, String value, String problem, String solution, boolean isOpen) {
  @Override
  public String toString() {
    return row + (value.isEmpty() ? "" : " (" + value + ")") + ": " + problem + " → " + solution;
  }
}
