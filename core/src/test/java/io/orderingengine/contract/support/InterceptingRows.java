package io.orderingengine.contract.support;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;

/** A {@link Rows} decorator that lets a test replace each row as it is looked up. */
public abstract class InterceptingRows implements Rows {
  private final Rows rows;

  protected InterceptingRows(Rows rows) {
    this.rows = rows;
  }

  /**
   * Returns the row that the caller should get instead of {@code row}.
   *
   * @param key the row's id or {@link UniqueKey}
   * @param row the stored row, or null if it does not exist
   */
  protected abstract <R> R intercept(Table<R> table, Object key, R row);

  @Override
  public final <R extends Row> R find(Table<R> table, long id) {
    return intercept(table, id, rows.find(table, id));
  }

  @Override
  public final <R> R find(UniqueKey<R> key) {
    return intercept(key.table(), key, rows.find(key));
  }
}
