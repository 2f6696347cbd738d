package io.orderingengine.internal.isolation;

import io.orderingengine.exception.DamagedRowException;
import java.util.List;
import java.util.function.IntFunction;

/** Lets a scan go past rows that the store cannot read. */
public final class ReadableRows {
  private ReadableRows() {}

  /**
   * Returns the next rows of a scan. Returns fewer than {@code limit} if a damaged row follows
   * them, so only an empty result ends the scan.
   *
   * @param read returns up to the given number of rows
   * @throws DamagedRowException if the next row is damaged; the caller continues behind it
   */
  public static <R> List<R> next(int limit, IntFunction<List<R>> read) {
    try {
      return read.apply(limit);
    } catch (DamagedRowException damaged) {
      List<R> readable = read.apply(1);
      try {
        for (int size = 2; size < limit && 2 * readable.size() == size; size *= 2) {
          readable = read.apply(size);
        }
      } catch (DamagedRowException reached) {
        // The last successful read has all rows of the first half.
      }
      return readable;
    }
  }
}
