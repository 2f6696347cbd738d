package io.orderingengine.internal.user;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.AssignedIds;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.value.ExternalIdTaken;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Registers a user and opens a balance with the same id. */
public record RegisterUser(NewUser user) implements IdempotentCommand<User> {
  @Override
  public String kind() {
    return "register";
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.text(user.name()).text(user.email()).text(user.externalId());
    fingerprint.number(user.openingBalance().amount());
    assignedIds().describe(fingerprint);
  }

  private AssignedIds assignedIds() {
    long id = user.id() == null ? 0 : user.id().value();
    return new AssignedIds(Table.USERS, id, user.externalId());
  }

  @Override
  public boolean isNewDemand() {
    return true;
  }

  @Override
  public RowKeys keys() {
    return assignedIds().addKeys(RowKeys.builder()).build();
  }

  @Override
  public Decision<User> decide(DecisionContext context) {
    long id = assignedIds().id();
    UserRow taken = id == 0 ? null : context.find(Table.USERS, id);
    if (taken != null && !hasSameDetails(taken)) {
      return Decision.reject(new ExternalIdTaken(Long.toString(id), "user", id));
    }
    String externalId = user.externalId();
    UserRow known =
        taken != null || externalId == null ? taken : context.find(Table.USERS.key(externalId));
    return known == null ? open(context) : Decision.acceptAndRead(context, this, known.id());
  }

  /**
   * Returns whether the user who already has the requested id also has the requested name, email
   * address and external id. This check prevents a registration from returning another person's
   * account.
   */
  private boolean hasSameDetails(UserRow known) {
    return known.name().equals(user.name())
        && Objects.equals(known.email(), user.email())
        && Objects.equals(known.externalId(), user.externalId());
  }

  private Decision<User> open(DecisionContext context) {
    Instant now = context.now();
    long id = assignedIds().idOrNext(context);
    long amount = user.openingBalance().amount();
    var row = new UserRow(id, user.name(), user.email(), user.externalId(), now, now);
    context.insert(Table.USERS, row);
    context.insert(Table.BALANCES, new BalanceRow(id, id, amount, now, now));
    context.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            context.nextId(),
            id,
            /* issuedCouponId= */ null,
            amount,
            BalanceEntryType.TOP_UP,
            now,
            /* orderId= */ null,
            /* reason= */ null));
    context.emit(EventType.USER_REGISTERED, id, id, amount);
    return Decision.accept(context, UserConverter.user(row), id);
  }

  @Override
  public User read(StoreQueries queries, long resultId, Instant now) {
    return UserConverter.user(requireVisible(queries.find(Table.USERS, resultId)));
  }

  @Override
  public Map<Long, User> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return queries.find(Table.USERS, resultIds).stream()
        .collect(Collectors.toMap(UserRow::id, UserConverter::user));
  }
}
