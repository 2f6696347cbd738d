package io.orderingengine.internal.job;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.command.user.ChangeUser;
import io.orderingengine.internal.command.user.ClearMetadata;
import io.orderingengine.internal.gateway.CommandGateway;
import io.orderingengine.internal.gateway.QueryGateway;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Position;
import java.util.List;
import java.util.function.Supplier;

/**
 * Erases a user, and the metadata of all of the user's orders. Thread-safe.
 *
 * <p>A commit that stores metadata checks that the user's row is unchanged. Once that row is
 * erased, no metadata can be added, so a sweep afterwards finds all of it. That takes several
 * commits, so another sweep comes first: a crash in the middle then leaves a user who is not yet
 * erased.
 */
public record UserErasure(CommandGateway gateway) {
  private static final int ORDERS_PER_READ = 200;
  private static final int ROWS_PER_COMMIT = 500;

  public Outcome<User> erase(UserId id) {
    ChangeUser command = ChangeUser.erase(id);
    return gateway.run(command.kind(), call -> withSweeps(id, () -> call.run(command)));
  }

  private Outcome<User> withSweeps(UserId id, Supplier<Outcome<User>> erase) {

    if (!gateway.reader().isJoined()) {
      sweep(id);
    }
    Outcome<User> outcome = erase.get();
    if (outcome.isAccepted()) {
      try {
        sweep(id);
      } catch (StoreException failure) {
        throw incomplete(id, failure);
      }
    }
    return outcome;
  }

  private RuntimeException incomplete(UserId id, StoreException failure) {
    if (failure instanceof HostTransactionLostException) {
      return failure;
    }
    return gateway.reader().isJoined()
        ? gateway.abort(failure)
        : new OutcomeUnknownException(
            "user " + id + " was erased, but some metadata may be left: call erase again", failure);
  }

  private void sweep(UserId id) {
    Position after = null;
    while (true) {
      var keyset = new Keyset(false, after, ORDERS_PER_READ);
      List<OrderRows> orders =
          gateway
              .reader()
              .readLatest(
                  queries -> queries.orders(id.value(), keyset), gateway.reader().deadline());
      clear(RowIds.of(orders, order -> order.order().id()));
      if (orders.size() < ORDERS_PER_READ) {
        return;
      }
      after = QueryGateway.position(orders.get(orders.size() - 1).order());
    }
  }

  private void clear(RowIds orderIds) {
    if (orderIds.isEmpty()) {
      return;
    }
    List<OrderMetadataRow> rows =
        gateway
            .reader()
            .readLatest(
                queries -> queries.ofOrders(Table.ORDER_METADATA, orderIds),
                gateway.reader().deadline())
            .stream()
            .filter(row -> row.metadataKey() != null)
            .toList();
    for (int i = 0; i < rows.size(); i += ROWS_PER_COMMIT) {
      List<OrderMetadataRow> part = rows.subList(i, Math.min(i + ROWS_PER_COMMIT, rows.size()));
      var unused = gateway.run(new ClearMetadata(part)).orElseThrow();
    }
  }
}
