package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of {@code user}. */
public record UserRow(
    long id,
    @Column(isCorrectable = true) String name,
    @Column(isCorrectable = true) @Nullable String email,
    @Column(value = KEY, isErasable = true) @Nullable String externalId,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** Returns a copy with the given name and email address. */
  public UserRow with(String name, @Nullable String email, Instant at) {
    return new UserRow(id, name, email, externalId, createdAt, Table.later(modifiedAt, at));
  }

  /** Returns a copy without personal data. */
  public UserRow erased(Instant at) {
    return new UserRow(id, "", null, null, createdAt, Table.later(modifiedAt, at));
  }
}
