package io.orderingengine.user;

import io.orderingengine.support.CopyOnWriteFields;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes a user to register. Immutable: each configuration method returns a modified copy. */
public final class NewUser {
  private final Fields fields;

  private NewUser(Fields fields) {
    this.fields = fields;
  }

  private static final class Fields extends CopyOnWriteFields<Fields> {
    final String name;
    @Nullable String email;
    @Nullable String externalId;
    Money openingBalance = Money.ZERO;
    @Nullable UserId id;

    Fields(String name) {
      this.name = name;
    }
  }

  /** Creates a user with a name of 1 to 255 characters and a balance of zero. */
  public static NewUser named(String name) {
    return new NewUser(new Fields(Require.text("name", name, Require.TEXT)));
  }

  /**
   * Sets the email address, 1 to 255 characters. The engine only stores the address and never sends
   * email.
   */
  public NewUser email(String email) {
    Require.text("email", email, Require.TEXT);
    return new NewUser(fields.with(next -> next.email = email));
  }

  /**
   * Sets the application's own id for this user: 1 to 255 characters, unique among users.
   * Registering the same external id again returns the existing user.
   *
   * <p>Do not use an email address. The external id cannot change, so the address's next owner
   * would get this user's account.
   */
  public NewUser externalId(String externalId) {
    Require.text("externalId", externalId, Require.TEXT);
    return new NewUser(fields.with(next -> next.externalId = externalId));
  }

  /**
   * Assigns the user's id instead of letting the engine generate it. For example, use the primary
   * key from the application's own user table to avoid looking up the engine's id. Assign ids to
   * all users or to none.
   *
   * <p>Registering this id again returns the existing user if the name, email address and external
   * id all match. Otherwise, the registration is rejected.
   */
  public NewUser id(UserId id) {
    Require.present("id", id);
    return new NewUser(fields.with(next -> next.id = id));
  }

  /** Sets the opening balance, zero or more. It is the first entry of the history, even if zero. */
  public NewUser openingBalance(Money amount) {
    Require.notNegative("openingBalance", Require.present("openingBalance", amount).amount());
    return new NewUser(fields.with(next -> next.openingBalance = amount));
  }

  /** Returns the user's name. */
  public String name() {
    return fields.name;
  }

  /** Returns the email address, or null if none is set. */
  public @Nullable String email() {
    return fields.email;
  }

  /** Returns the external id, or null if none is set. */
  public @Nullable String externalId() {
    return fields.externalId;
  }

  /** Returns the id, or null if the engine generates it. */
  public @Nullable UserId id() {
    return fields.id;
  }

  /** Returns the opening balance. */
  public Money openingBalance() {
    return fields.openingBalance;
  }

  @Override
  public String toString() {
    return "NewUser[name=%s, email=%s, externalId=%s, openingBalance=%s, id=%s]"
        .formatted(name(), email(), externalId(), openingBalance(), id());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof NewUser that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return Arrays.asList(
        fields.name, fields.email, fields.externalId, fields.openingBalance, fields.id);
  }
}
