package io.orderingengine.internal.erasure;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.engine.gateway.MonitoredCall;
import io.orderingengine.internal.user.ChangeUser;
import io.orderingengine.internal.user.UserConverter;
import io.orderingengine.order.NotErasable;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Erases a user who has no open business, and her personal texts. Thread-safe.
 *
 * <p>No guard can check that a user has no new order. But a commit that stores metadata checks that
 * the user's row is unchanged, and is rejected for a user without a name. So the erasure first
 * removes the name, and then looks for open business, which now includes every order with an
 * address. If there is any, it restores the name, and nothing else has changed. Otherwise it clears
 * the texts. The email address and the external id go last, so that the application can still find
 * the user after a crash.
 */
public record UserErasure(CommandGateway gateway) {
  public Outcome<User> erase(UserId id) {
    return gateway.run(ErasureStep.KIND, call -> erase(id, call));
  }

  private Outcome<User> erase(UserId id, MonitoredCall call) {
    // Spares the ordinary rejection its two commits. A transaction's snapshot could be outdated.
    NotErasable early = gateway.reader().isJoined() || !hasName(id) ? null : check(id);
    if (early != null) {
      return Outcome.rejected(early);
    }
    return call.run(ErasureStep.begin(id))
        .fold(begun -> complete(id, begun, call), Outcome::rejected);
  }

  private boolean hasName(UserId id) {
    return rows()
        .find(Table.USERS, id.value())
        .filter(row -> !ChangeUser.isErased(row))
        .isPresent();
  }

  private Outcome<User> complete(UserId id, ErasureStep.Result begun, MonitoredCall call) {
    UserRow last;
    try {
      NotErasable open = ErasureStep.isUnderWay(begun.after()) ? check(id) : null;
      if (open != null) {
        var unused = call.run(ErasureStep.undo(id, begun)).orElseThrow();
        return Outcome.rejected(open);
      }
      new PersonalTexts(id, gateway, rows()).clear();
      last = call.run(ErasureStep.finish(id)).orElseThrow().after();
    } catch (StoreException failure) {
      throw incomplete(id, failure);
    }
    return ChangeUser.isErased(last) ? Outcome.accepted(UserConverter.user(last)) : erase(id, call);
  }

  private @Nullable NotErasable check(UserId id) {
    return new ErasureCheck(id, rows()).run();
  }

  private LatestRows rows() {
    return new LatestRows(gateway.reader());
  }

  private RuntimeException incomplete(UserId id, StoreException failure) {
    if (failure instanceof HostTransactionLostException) {
      return failure;
    }
    return gateway.reader().isJoined()
        ? gateway.abort(failure)
        : new OutcomeUnknownException(
            "user " + id + " may be erased only in part: call erase again", failure);
  }
}
