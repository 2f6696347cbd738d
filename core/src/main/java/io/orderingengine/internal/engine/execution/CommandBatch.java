package io.orderingengine.internal.engine.execution;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.NotFoundCommand;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.internal.engine.command.UncommittedRowOverlay;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Commands of one class that run as a single command, so that every execution gives them one read
 * and one commit. They decide in their sequence, and each sees the changes of the earlier ones.
 *
 * <p>The result has an outcome for each command that could decide. An undecided command also holds
 * back the later ones that share a row with it, which keeps their sequence. Serves one call, and is
 * used by one thread at a time.
 */
public final class CommandBatch<T> implements ReadBackCommand<List<Optional<Outcome<T>>>> {
  /** Limits the size of a commit, and so the time for which it locks its rows. */
  private static final int MAX_ROWS = 10_000;

  /** After this many attempts, nothing is decided, because one command could make all fail. */
  private static final int MAX_ATTEMPTS = 4;

  private final List<Command<T>> commands = new ArrayList<>();
  private final List<RowKeys> keys = new ArrayList<>();
  private final RowKeys allKeys;
  private final int rows;
  private final boolean isJoined;
  private List<Decision<T>> decisions = List.of();
  private int attempts;

  /**
   * Takes as many of the commands as fit into one commit, and at least one.
   *
   * @param isJoined whether the batch runs in the application's transaction
   */
  public CommandBatch(List<Command<T>> offered, boolean isJoined) {
    this.isJoined = isJoined;
    int sum = 0;
    for (Command<T> command : offered) {
      RowKeys own = command.keys();
      int more = command.estimatedRows(own);
      if (sum + more > MAX_ROWS && !commands.isEmpty()) {
        break;
      }
      sum += more;
      commands.add(command);
      keys.add(own);
    }
    rows = sum;
    allKeys = RowKeys.union(keys);
  }

  @Override
  public String kind() {
    return commands.get(0).kind();
  }

  @Override
  public RowKeys keys() {
    return allKeys;
  }

  @Override
  public int estimatedRows(RowKeys all) {
    return rows;
  }

  /**
   * No guard covers the rejections among the commands, so cached rows are not enough. In the
   * application's transaction, {@link JoinedExecution} confirms them instead.
   */
  @Override
  public boolean needsFreshRows() {
    return !isJoined || commands.stream().anyMatch(Command::needsFreshRows);
  }

  @Override
  public Decision<List<Optional<Outcome<T>>>> decide(DecisionContext context) {
    var overlay = new UncommittedRowOverlay(context);
    Set<Object> heldBack = new HashSet<>();
    boolean givesUp = ++attempts > MAX_ATTEMPTS;
    decisions = new ArrayList<>(commands.size());
    for (int i = 0; i < commands.size(); i++) {
      Command<T> command = commands.get(i);
      boolean waits =
          givesUp
              || (isJoined && command instanceof NotFoundCommand) // may be newer than the snapshot
              || (!heldBack.isEmpty() && !Collections.disjoint(heldBack, rowsOf(keys.get(i))));
      Decision<T> decision =
          waits ? Decision.outdated() : command.decide(context.forAnotherCommand(overlay));
      if (decision instanceof Decision.Undecided) {
        heldBack.addAll(rowsOf(keys.get(i)));
      }
      overlay.apply(decision.changes());
      decisions.add(decision);
    }
    return new Decision.AcceptAndRead<>(this, 0, overlay.changes());
  }

  /** Leaves out the settings, which all commands of a kind read. */
  private static List<Object> rowsOf(RowKeys keys) {
    List<Object> rows = new ArrayList<>(keys.uniqueKeys());
    for (Table<?> table : keys.tables()) {
      if (table != Table.SETTINGS) {
        for (long id : keys.ids(table).toArray()) {
          rows.add(List.of(table, id));
        }
      }
    }
    return rows;
  }

  /** Returns the latest decisions that write nothing, so that the commit cannot verify them. */
  List<Decision<?>> unguardedDecisions() {
    return decisions.stream()
        .filter(each -> each.changes().isEmpty() && !(each instanceof Decision.Undecided))
        .<Decision<?>>map(each -> each)
        .toList();
  }

  @Override
  public List<Optional<Outcome<T>>> read(StoreQueries queries, long resultId, Instant now) {
    List<Decision.AcceptAndRead<T>> unread =
        decisions.stream().flatMap(each -> toRead(each).stream()).toList();
    Map<Long, T> results =
        unread.isEmpty()
            ? Map.of()
            : unread.get(0).command().readAll(queries, RowIds.of(unread, Decision::resultId), now);
    return decisions.stream().map(each -> outcome(each, results, now)).toList();
  }

  private Optional<Outcome<T>> outcome(Decision<T> decision, Map<Long, T> results, Instant now) {
    if (decision instanceof Decision.Undecided) {
      return Optional.empty();
    }
    long id = toRead(decision).map(Decision::resultId).orElse(0L);
    return Optional.of(decision.outcome(query -> requireVisible(results.get(id)), () -> now));
  }

  private static <T> Optional<Decision.AcceptAndRead<T>> toRead(Decision<T> decision) {
    Decision<T> accepted =
        decision instanceof Decision.Replay<T> replay ? replay.accepted() : decision;
    return accepted instanceof Decision.AcceptAndRead<T> read
        ? Optional.of(read)
        : Optional.empty();
  }
}
