package io.orderingengine.internal.command;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The ids that the application has chosen for a new row: they are unique within its table.
 *
 * @param id 0 if the engine chooses it
 */
public record ChosenIds(Table<? extends Row> table, long id, @Nullable String externalId) {
  /** Adds the id. Without one, the content is that of earlier versions. */
  public void describe(Fingerprint content) {
    if (id != 0) {
      content.text("id").number(id);
    }
  }

  /** Names the rows that may have them already. */
  public RowKeys.Builder name(RowKeys.Builder keys) {
    if (id != 0) {
      keys.row(table, id);
    }
    return externalId == null ? keys : keys.row(table.key(externalId));
  }

  /** The reason why the new row cannot have them, or null if it can. */
  public @Nullable Rejection taken(Rows rows) {
    if (id != 0 && rows.find(table, id) != null) {
      return new ExternalIdTaken(Long.toString(id), type(), id);
    }
    if (externalId == null) {
      return null;
    }
    Row holder = rows.find(table.key(externalId));
    return holder == null ? null : new ExternalIdTaken(externalId, type(), holder.id());
  }

  /** The id of the new row. */
  public long idOr(DecisionContext context) {
    return id == 0 ? context.nextId() : id;
  }

  /** The name of the table's rows in the API. */
  private String type() {
    return table == Table.PRODUCT_OPTIONS ? "option" : table.name();
  }
}
