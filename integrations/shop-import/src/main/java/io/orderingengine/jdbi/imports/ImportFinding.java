package io.orderingengine.jdbi.imports;

/**
 * A problem that the import found in a source row, together with its solution.
 *
 * @param row the table and the id, such as {@code order 61}
 * @param value the column and its value, such as {@code status = KEPT}; empty if there is none
 * @param problem what is wrong
 * @param solution what you must do before copying if {@code isOpen} is true; otherwise, how the
 *     import handles the row
 * @param isOpen whether this finding blocks the copy until you resolve it
 */
public record ImportFinding(
    String row, String value, String problem, String solution, boolean isOpen) {
  @Override
  public String toString() {
    return row + (value.isEmpty() ? "" : " (" + value + ")") + ": " + problem + " → " + solution;
  }
}
