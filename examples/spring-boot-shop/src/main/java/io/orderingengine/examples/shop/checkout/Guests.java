package io.orderingengine.examples.shop.checkout;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Registers one user for each email address that orders in a session without a login. Two people
 * who share a browser therefore never share a user.
 */
record Guests(Users users) {
  private static final int MAX_PER_SESSION = 20;

  /** Returns a session's guests, newest first. Their external ids are numbered. */
  List<User> of(String guestId) {
    List<User> guests = new ArrayList<>();
    while (true) {
      Optional<User> next = users.findByExternalId(guestId + "/" + guests.size());
      if (next.isEmpty()) {
        return guests;
      }
      guests.add(0, next.get());
    }
  }

  /** Returns the session's guest with this email address, under her latest name. */
  UserId register(String guestId, String name, String email) {
    List<User> guests = of(guestId);
    for (User known : guests) {
      if (email.equalsIgnoreCase(known.email())) {
        return users.change(known.id(), name, email).orElseThrow().id();
      }
    }
    if (guests.size() >= MAX_PER_SESSION) {
      throw new InvalidArgumentException("email", null, "must be one that this session has used");
    }
    NewUser guest = NewUser.named(name).email(email).externalId(guestId + "/" + guests.size());
    return users.register(guest).orElseThrow().id();
  }
}
