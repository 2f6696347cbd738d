package io.orderingengine.internal;

import io.orderingengine.catalog.BestSeller;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.internal.sales.SalesLedger;
import io.orderingengine.internal.sales.SalesLedger.Sales;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreQueries;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best-selling products. Results that took many rows are cached for a minute; after half
 * of that, one caller refreshes the result, and nobody else waits. Thread-safe.
 */
public final class BestSellers {
  /** Reading this many rows takes some milliseconds. */
  private static final int MANY_ROWS = 1_000;

  private static final int MAX_KEPT = 100;
  private static final Duration KEPT = Duration.ofMinutes(1);

  private final CommandGateway gateway;
  private final SalesLedger ledger;
  private final Map<Question, Answer> kept = new ConcurrentHashMap<>();

  public BestSellers(CommandGateway gateway, SalesLedger ledger) {
    this.gateway = gateway;
    this.ledger = ledger;
  }

  /**
   * What is asked for.
   *
   * @param until the end of the window, or null if it ends now
   */
  private record Question(Duration window, @Nullable Instant until, int limit) {
    Instant from(Instant now) {
      return until == null
          ? now.minus(window).truncatedTo(ChronoUnit.HOURS)
          : SalesRow.periodOf(until.minus(window));
    }

    /** The first time that does not count. */
    Instant end(Instant now) {
      Instant next = now.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.HOURS);
      if (until == null || until.isAfter(next)) {
        return next;
      }
      Instant start = SalesRow.periodOf(until);
      return start.equals(until) ? until : start.plus(SalesRow.PERIOD);
    }
  }

  private record Answer(Instant time, List<BestSeller> products, AtomicBoolean isRenewed) {
    /**
     * Whether the caller can use this answer. In the second half of its life the first caller
     * cannot, and so refreshes it.
     */
    boolean serves(Instant now) {
      Duration age = Duration.between(time, now);
      return !age.isNegative()
          && age.compareTo(KEPT) < 0
          && (age.compareTo(KEPT.dividedBy(2)) < 0 || isRenewed.getAndSet(true));
    }
  }

  /**
   * The best sellers in a window.
   *
   * @param until its end, or null if it ends now
   */
  List<BestSeller> of(Duration window, @Nullable Instant until, int limit) {
    var question = new Question(window, until, limit);
    Instant now = gateway.now();
    Answer last = kept.get(question);
    return last != null && last.serves(now)
        ? last.products
        : gateway.read(queries -> answer(question, now, queries));
  }

  /**
   * Compacts the counts, and returns whether more expired rows may be waiting.
   *
   * @param removed receives the number of rows by which the counts shrank
   */
  public boolean compact(IntConsumer removed) {
    return gateway.read(queries -> ledger.compact(gateway.now(), queries, removed));
  }

  private List<BestSeller> answer(Question question, Instant now, StoreQueries queries) {
    Sales sales =
        ledger.between(
            question.from(now),
            question.end(now),
            question.limit,
            queries,
            gateway.isJoined() ? null : now);
    List<BestSeller> products =
        sales.top().stream()
            .flatMap(product -> bestSeller(product.getKey(), product.getValue(), queries))
            .toList();
    if (sales.rows() > MANY_ROWS && !gateway.isJoined()) {
      keep(question, new Answer(now, products, new AtomicBoolean()));
    }
    return products;
  }

  /** Leaves out a product that somebody has deleted. */
  private static Stream<BestSeller> bestSeller(long product, long units, StoreQueries queries) {
    return Stream.ofNullable(queries.product(product))
        .map(rows -> new BestSeller(RowConverter.product(rows), units));
  }

  private void keep(Question question, Answer answer) {
    if (kept.size() >= MAX_KEPT) {
      kept.clear();
    }
    kept.put(question, answer);
  }
}
