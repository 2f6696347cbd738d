package io.orderingengine.explorer.pairs;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.explorer.Call;
import io.orderingengine.explorer.pairs.PairStart.Pair;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Outcome;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Runs the calls of a pair on two new engines, as two servers would. The clock stands still. */
public record Race(Stage stage, PairStart start) {
  static final Executor THREADS = Executors.newCachedThreadPool(Race::daemon);

  /** Bounds the wait for a second call that is blocked by something other than a row lock. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final long FIRST_IDS = 7_100_000_000L;
  private static final long SECOND_IDS = 7_200_000_000L;
  private static final Pattern NEW_ID = Pattern.compile("7([12])0000\\d{4}");
  private static final Pattern RANDOM =
      Pattern.compile("([= ])(?:[0-9a-f]{8}-[-0-9a-f]{27}|bucket=\\d+)");
  private static final String THROWN = "threw ";

  /** The answers of both calls, and the changes of the stored rows. */
  record Result(String first, String second, List<String> rows) {
    boolean hasThrown() {
      return first.startsWith(THROWN) || second.startsWith(THROWN);
    }

    Result withoutStockHistory() {
      Predicate<String> isHistory =
          Pattern.compile("StockAdjustmentRow|type=STOCK_ADJUSTED").asPredicate();
      return new Result(first, second, rows.stream().filter(isHistory.negate()).toList());
    }
  }

  /**
   * Hides UUIDs, and the ids and event buckets of new rows, which change if a command decides
   * again.
   */
  public static String withoutRandomValues(Object value) {
    return RANDOM.matcher(NEW_ID.matcher(value.toString()).replaceAll("new$1")).replaceAll("$1?");
  }

  boolean changesRows(Call call) {
    stage.reset(start.rows, new Pause(-1));
    answer(call, stage.second(), SECOND_IDS, /* otherCommits= */ 0);
    return !stage.rows().equals(start.rows);
  }

  /** Runs the first call and then the second. The pause counts the statements of the first. */
  Result inOrder(Pair pair, Pause counter) {
    stage.reset(start.rows, counter);
    String first = first(pair);
    return result(first, second(pair));
  }

  Result reversed(Pair pair) {
    stage.reset(start.rows, new Pause(-1));
    String second = second(pair);
    return result(first(pair), second);
  }

  /** Runs the second call during the pause. If it waits for a lock, the first call continues. */
  Result interleaved(Pair pair, Pause pause) {
    stage.reset(start.rows, pause);
    var first = CompletableFuture.supplyAsync(() -> first(pair), THREADS);
    CompletableFuture.anyOf(first, pause.reached).join();
    var second = CompletableFuture.supplyAsync(() -> second(pair), THREADS);
    try {
      if (!Pause.await(second, stage::isBlocked, PATIENCE)) {
        System.out.printf("%s: continuing before the second call has ended: %s%n", stage, pair);
      }
    } finally {
      pause.released.complete(null);
    }
    return result(first.join(), second.join());
  }

  /** Audits the rows of the last run. */
  boolean isAuditClean() {
    try (OrderingEngine engine = engine(stage.second(), 2 * SECOND_IDS)) {
      return engine.audit().isClean();
    }
  }

  private String first(Pair pair) {
    return answer(pair.first(), stage.first(), FIRST_IDS, commits(pair.second()));
  }

  private String second(Pair pair) {
    return answer(pair.second(), stage.second(), SECOND_IDS, commits(pair.first()));
  }

  /** Maintenance sends a refund with three commits: the lease, the attempt and its result. */
  private static int commits(Call call) {
    return call.isMaintenance() ? 3 : 1;
  }

  private Result result(String first, String second) {
    UnaryOperator<String> compared = start.isWallet ? Race::inSeconds : text -> text;
    return new Result(
        compared.apply(first),
        compared.apply(second),
        stage.rows().changesSince(start.rows).stream().map(compared).sorted().toList());
  }

  /**
   * Hides the microseconds by which a top-up's change follows the last one. Changes of a balance
   * commute, so a concurrent one has no fixed place among them.
   */
  private static String inSeconds(String text) {
    return text.replaceAll("\\.0000\\d\\dZ", "Z");
  }

  private String answer(Call call, OrderingStore store, long firstId, int otherCommits) {
    try (OrderingEngine engine = engine(store, firstId)) {
      Object answer =
          call.isMaintenance()
              ? ((MaintenanceReport) call.on(engine)).orElseThrow()
              : stage.run(store, () -> call.on(engine), otherCommits);
      return withoutRandomValues(answer instanceof Outcome<?> outcome ? describe(outcome) : answer);
    } catch (RuntimeException thrown) {
      return withoutRandomValues(THROWN + thrown + ", caused by " + thrown.getCause());
    }
  }

  /** Omits a returned stock level, option or balance, which is read after the command's commit. */
  private static String describe(Outcome<?> outcome) {
    if (outcome.isAccepted() && outcome.orElseThrow() instanceof StockLevel) {
      return "counted";
    } else if (outcome.isAccepted()
        && (outcome.orElseThrow() instanceof Balance
            || outcome.orElseThrow() instanceof ProductOption)) {
      return outcome.wasReplayed() ? "replayed" : "moved";
    }
    return (outcome.wasReplayed() ? "replayed " : "") + outcome;
  }

  private OrderingEngine engine(OrderingStore store, long firstId) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(new BorrowedStore(store, firstId))
        .clock(Clock.fixed(start.time, ZoneOffset.UTC))
        .events(true)
        .refundHandler(request -> "refund " + request.key())
        .paymentCloser(request -> CloseResult.cancelled())
        .build();
  }

  private static Thread daemon(Runnable work) {
    var thread = new Thread(work, "race");
    thread.setDaemon(true);
    return thread;
  }

  /** A store that outlives its engine, and gives the engine recognisable ids. */
  private static final class BorrowedStore extends ForwardingStore {
    private final long firstId;

    BorrowedStore(OrderingStore store, long firstId) {
      super(store);
      this.firstId = firstId;
    }

    @Override
    public long reserveIds(int count) {
      return firstId;
    }

    @Override
    public OrderingStore joined() {
      OrderingStore joined = super.joined();
      return joined == null ? null : new BorrowedStore(joined, firstId);
    }

    @Override
    public void close() {}
  }
}
