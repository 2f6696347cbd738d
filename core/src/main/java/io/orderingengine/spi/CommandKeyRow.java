package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;

import java.time.Instant;

/**
 * A row of {@code command_key}: an idempotency key that has been used.
 *
 * @param scope the user's id, or 0 for a shop-wide key
 * @param command the kind of command, at most 20 ASCII characters
 * @param idempotencyKey the caller's key, at most 255 characters
 * @param content the SHA-256 fingerprint of the command's arguments, in Base64
 * @param resultId the id of the row that the command created or changed
 */
public record CommandKeyRow(
    @Column(KEY) long scope,
    @Column(KEY) String command,
    @Column(KEY) String idempotencyKey,
    String content,
    long resultId,
    Instant createdAt) {}
