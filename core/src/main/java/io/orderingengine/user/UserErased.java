package io.orderingengine.user;

import io.orderingengine.value.Rejection;

/**
 * The user was {@linkplain Users#erase erased}, so she can get no metadata, store credit or
 * transfer.
 *
 * @param userId the user
 */
public record UserErased(UserId userId) implements Rejection {
  @Override
  public String code() {
    return "USER_ERASED";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("User %s was erased. Omit the metadata, refund without store credit, or first give the"
            + " user a name with users().change.")
        .formatted(userId);
  }
}
