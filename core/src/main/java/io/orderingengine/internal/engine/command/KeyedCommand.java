package io.orderingengine.internal.engine.command;

import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.KeyReused;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a command so that it is applied at most once per idempotency key. Only this class looks up,
 * compares and writes the keys.
 */
public final class KeyedCommand<T> implements Command<T> {
  private final IdempotentCommand<T> command;
  private final String keyText;
  private final UniqueKey<CommandKeyRow> key;
  private final String digest;

  public KeyedCommand(IdempotentCommand<T> command, String keyText) {
    this.command = command;
    this.keyText = keyText;
    key = Table.COMMAND_KEYS.key(command.scope(), command.kind(), keyText);
    digest = Fingerprint.digest(command);
  }

  /** Returns the command itself if the key is null. */
  public static <T> Command<T> ofOptionalKey(IdempotentCommand<T> command, @Nullable String key) {
    return key == null ? command : new KeyedCommand<>(command, key);
  }

  @Override
  public String kind() {
    return command.kind();
  }

  @Override
  public boolean isNewDemand() {
    return command.isNewDemand();
  }

  @Override
  public RowKeys keys() {
    return command.keys().with(key);
  }

  @Override
  public void anticipate(CachedRows cache, LaterReads later) {
    command.anticipate(cache, later);
  }

  @Override
  public int estimatedRows(RowKeys keys) {
    return command.estimatedRows(keys);
  }

  @Override
  public boolean needsFreshRows() {
    return command.needsFreshRows();
  }

  @Override
  public Decision<T> decide(DecisionContext context) {
    CommandKeyRow used = context.find(key);
    if (used == null) {
      return recordKey(command.decide(context), context.now());
    }
    return used.content().equals(digest) && command.isAnsweredBy(used.resultId(), context)
        ? new Decision.Replay<>(Decision.acceptAndRead(context, command, used.resultId()))
        : Decision.reject(new KeyReused(keyText));
  }

  private Decision<T> recordKey(Decision<T> decision, Instant now) {
    if (decision instanceof Decision.Reject<T> rejected) {
      return new Decision.Reject<>(rejected.reason(), key);
    }
    if (decision instanceof Decision.Undecided) {
      return decision;
    }
    var row =
        new CommandKeyRow(
            command.scope(), command.kind(), keyText, digest, decision.resultId(), now);
    return decision.withChanges(decision.changes().with(Table.COMMAND_KEYS, row));
  }
}
