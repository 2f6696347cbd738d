package io.orderingengine.internal.user;

import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.support.Require;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.user.Users;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

public final class EngineUsers implements Users {

  private final CommandGateway gateway;
  private final Function<UserId, Outcome<User>> erasure;

  /**
   * Creates the facade.
   *
   * @param erasure erases a user; it reads her orders, which depend on this package
   */
  public EngineUsers(CommandGateway gateway, Function<UserId, Outcome<User>> erasure) {
    this.erasure = erasure;
    this.gateway = gateway;
  }

  @Override
  public Outcome<User> register(NewUser user) {
    return gateway.run(command(user));
  }

  @Override
  public Outcome<User> register(NewUser user, String key) {
    return gateway.run(command(user), Require.key(key));
  }

  public static IdempotentCommand<User> command(NewUser user) {
    return new RegisterUser(Require.present("user", user));
  }

  @Override
  public Outcome<User> change(UserId id, String name, @Nullable String email) {
    Require.present("id", id);
    Require.text("name", name, Require.TEXT);
    if (email != null) {
      Require.text("email", email, Require.TEXT);
    }
    return gateway.run(new ChangeUser(id, name, email));
  }

  @Override
  public Outcome<User> erase(UserId id) {
    return erasure.apply(Require.present("id", id));
  }

  @Override
  public Optional<User> find(UserId id) {
    Require.present("id", id);
    return gateway
        .reader()
        .find(queries -> queries.find(Table.USERS, id.value()), UserConverter::user);
  }

  @Override
  public Map<UserId, User> findAll(Collection<UserId> ids) {
    Require.within(0, PageRequest.MAX_SIZE, "ids", Require.present("ids", ids).size());
    RowIds wanted = RowIds.of(ids, id -> Require.present("ids", id).value());
    return gateway.reader().read(queries -> queries.find(Table.USERS, wanted)).stream()
        .map(UserConverter::user)
        .collect(Collectors.toUnmodifiableMap(User::id, user -> user));
  }

  @Override
  public List<User> searchByExternalId(String text) {
    return gateway.reader().searchByExternalId(Table.USERS, text).map(UserConverter::user).toList();
  }

  @Override
  public Optional<User> findByExternalId(String externalId) {
    return gateway.reader().findByExternalId(Table.USERS, externalId, UserConverter::user);
  }

  @Override
  public List<User> searchByEmail(String text, int limit) {
    Require.within(1, PageRequest.MAX_SIZE, "limit", limit);
    if (!Require.canMatch("text", text)) {
      return List.of();
    }
    return gateway.reader().read(queries -> queries.usersByEmail(text, limit)).stream()
        .sorted(Comparator.comparingLong(UserRow::id).reversed())
        .limit(limit)
        .map(UserConverter::user)
        .toList();
  }

  @Override
  public List<User> search(String text, int limit) {
    Require.within(1, PageRequest.MAX_SIZE, "limit", limit);
    if (!Require.canMatch("text", text) || SearchText.foldName(text).isEmpty()) {
      return List.of();
    }
    return gateway.reader().read(queries -> queries.users(text, limit)).stream()
        .map(UserConverter::user)
        .toList();
  }
}
