package io.orderingengine.value;

import io.orderingengine.support.Truncate;

/**
 * An external id or an application-assigned id is already in use. To move the external id of a
 * product, option or coupon, first clear it on its holder.
 *
 * @param externalId the external id or assigned id that is in use
 * @param type the type of the entity that has the id: {@code product}, {@code option}, {@code
 *     coupon}, {@code order} or {@code user}
 * @param takenBy the numeric id of that entity
 */
public record ExternalIdTaken(String externalId, String type, long takenBy) implements Rejection {
  @Override
  public String code() {
    return "EXTERNAL_ID_TAKEN";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "External id '%s' already belongs to %s %d; use that one, or choose another external id."
        .formatted(Truncate.value(externalId), Truncate.value(type), takenBy);
  }
}
