package io.orderingengine.internal.engine.command;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The id and external id that the application has assigned to a new row. Each must be unique within
 * the table.
 *
 * @param id the assigned id, or 0 if the engine generates the id
 */
public record AssignedIds(Table<? extends Row> table, long id, @Nullable String externalId) {
  /**
   * Adds the assigned id, if any, to the fingerprint. Without an assigned id the fingerprint stays
   * unchanged, so that it matches the fingerprints that earlier versions stored.
   */
  public void describe(Fingerprint fingerprint) {
    if (id != 0) {
      fingerprint.text("id").number(id);
    }
  }

  /** Adds the keys of any existing rows that have the assigned id or the external id. */
  public RowKeys.Builder addKeys(RowKeys.Builder keys) {
    if (id != 0) {
      keys.row(table, id);
    }
    return externalId == null ? keys : keys.row(table.key(externalId));
  }

  /**
   * Returns a rejection if another row already has the assigned id or the external id. Otherwise
   * returns null.
   */
  public @Nullable Rejection checkUnused(Rows rows) {
    if (id != 0 && (isReserved() || rows.find(table, id) != null)) {
      return new ExternalIdTaken(Long.toString(id), type(), id);
    }
    if (externalId == null) {
      return null;
    }
    Row holder = rows.find(table.key(externalId));
    return holder == null ? null : new ExternalIdTaken(externalId, type(), holder.id());
  }

  private boolean isReserved() {
    return id == ProductId.TOP_UP.value()
        && (table == Table.PRODUCTS || table == Table.PRODUCT_OPTIONS);
  }

  /** Returns the assigned id, or a generated id if none was assigned. */
  public long idOrNext(DecisionContext context) {
    return id == 0 ? context.nextId() : id;
  }

  /** Returns the name of the entity type, for use in an {@link ExternalIdTaken} rejection. */
  private String type() {
    return table == Table.PRODUCT_OPTIONS ? "option" : table.name();
  }
}
