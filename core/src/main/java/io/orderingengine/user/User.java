package io.orderingengine.user;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A user of the shop. Immutable.
 *
 * @param id the user's id in the engine
 * @param name the name, or an empty string if the user was erased
 * @param email the email address, or null
 * @param externalId the application's own id for this user, or null
 * @param createdAt when the user was registered
 * @param modifiedAt when the user last changed
 */
public record User(
    UserId id,
    String name,
    @Nullable String email,
    @Nullable String externalId,
    Instant createdAt,
    Instant modifiedAt) {}
