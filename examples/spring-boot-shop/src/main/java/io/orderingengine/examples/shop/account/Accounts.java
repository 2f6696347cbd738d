package io.orderingengine.examples.shop.account;

import io.orderingengine.OrderingEngine;
import io.orderingengine.examples.shop.ShopSettings;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stores the customers' passwords, and the guests that a customer has been, in the shop's tables.
 */
@Service
public final class Accounts implements UserDetailsService {
  private static final String STAFF = "staff";

  /** The length of the column {@code account.email}. */
  private static final int MAX_EMAIL_LENGTH = 255;

  /** "My orders" runs a query for each guest. */
  private static final int MAX_GUESTS = 20;

  private final Users users;
  private final JdbcClient database;
  private final TransactionTemplate transactions;
  private final PasswordEncoder passwords;
  private final Optional<String> staffPasswordHash;

  Accounts(
      OrderingEngine engine,
      JdbcClient database,
      TransactionTemplate transactions,
      PasswordEncoder passwords,
      ShopSettings settings) {
    this.users = engine.users();
    this.database = database;
    this.transactions = transactions;
    this.passwords = passwords;
    this.staffPasswordHash =
        Optional.of(settings.staffPassword()).filter(set -> !set.isBlank()).map(passwords::encode);
  }

  /** Returns false if the email address has an account already. */
  public boolean signUp(String name, String email, String password) {
    String hash = Objects.requireNonNull(passwords.encode(password));
    NewUser user = NewUser.named(name).email(email).externalId("account:" + UUID.randomUUID());
    try {
      // The engine joins this transaction, so the user and the account commit together.
      transactions.executeWithoutResult(
          transaction ->
              database
                  .sql("INSERT INTO account (email, user_id, password_hash) VALUES (?, ?, ?)")
                  .params(normalize(email), users.register(user).orElseThrow().id().value(), hash)
                  .update());
      return true;
    } catch (DuplicateKeyException taken) {
      return false;
    }
  }

  @Override
  public UserDetails loadUserByUsername(String login) {
    Optional<UserDetails> found = login.equals(STAFF) ? staff() : customer(normalize(login));
    return found.orElseThrow(() -> new UsernameNotFoundException("no such account"));
  }

  private Optional<UserDetails> staff() {
    return staffPasswordHash.map(
        hash ->
            org.springframework.security.core.userdetails.User.withUsername(STAFF)
                .password(hash)
                .roles("ADMIN")
                .build());
  }

  private record Account(long userId, String passwordHash) {}

  private Optional<UserDetails> customer(String email) {
    if (email.length() > MAX_EMAIL_LENGTH) {
      return Optional.empty();
    }
    return database
        .sql("SELECT user_id, password_hash FROM account WHERE email = ?")
        .param(email)
        .query(Account.class)
        .optional()
        .flatMap(
            account ->
                users
                    .find(UserId.of(account.userId()))
                    .filter(user -> user.email() != null) // an erased user has none
                    .map(user -> new Customer(user.id(), user.name(), account.passwordHash())));
  }

  /**
   * Links the guest of a session to the customer who has logged in there. On a shared computer,
   * that may be another person, so both must have the same email address.
   */
  public void linkGuest(UserId guest, UserId customer) {
    Optional<String> email = email(guest);
    if (email.isEmpty() || !email.equals(email(customer))) {
      return;
    }
    try {
      database
          .sql("INSERT INTO guest (id, account_id) VALUES (?, ?)")
          .params(guest.value(), customer.value())
          .update();
    } catch (DuplicateKeyException alreadyLinked) {
      // A repeated login changes nothing.
    }
  }

  /** Returns the customer's newest guests. */
  public List<UserId> guestsOf(UserId customer) {
    return database
        .sql("SELECT id FROM guest WHERE account_id = ? ORDER BY id DESC LIMIT ?")
        .params(customer.value(), MAX_GUESTS)
        .query((row, number) -> UserId.of(row.getLong("id")))
        .list();
  }

  private Optional<String> email(UserId user) {
    return users.find(user).map(User::email).map(Accounts::normalize);
  }

  private static String normalize(String email) {
    return email.strip().toLowerCase(Locale.ROOT);
  }
}
