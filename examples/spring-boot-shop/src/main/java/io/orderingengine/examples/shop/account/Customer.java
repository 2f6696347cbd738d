package io.orderingengine.examples.shop.account;

import io.orderingengine.user.UserId;
import java.util.List;
import org.springframework.security.core.userdetails.User;

/** A customer who is logged in. Spring Security erases the password hash after the login. */
public final class Customer extends User {
  private static final long serialVersionUID = 1;

  private final UserId id;
  private final String name;

  public Customer(UserId id, String name, String passwordHash) {
    super("customer-" + id, passwordHash, List.of());
    this.id = id;
    this.name = name;
  }

  public UserId id() {
    return id;
  }

  public String name() {
    return name;
  }
}
