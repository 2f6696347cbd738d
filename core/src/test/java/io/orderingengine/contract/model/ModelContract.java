package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.StoreFixture;
import io.orderingengine.contract.SuitePart;
import io.orderingengine.contract.model.generators.CallSequenceGenerator;
import io.orderingengine.contract.model.rules.ReferenceModel;
import io.orderingengine.contract.support.InterceptingRows;
import io.orderingengine.contract.wallet.Wallet;
import io.orderingengine.contract.wallet.WalletAction;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Runs random sequences of calls on the model and on the engine, which must return the same results
 * and end with the same rows. Each sequence is generated from a seed. {@code -Dmodel.seed=N} runs a
 * single seed, and {@code -Dmodel.from=N} sets the first seed.
 */
@Tag("storage")
@Tag("everything")
public abstract class ModelContract extends SuitePart {
  private static final int RARE_SEQUENCES = 20_000;

  /** The least number of sequences that run in groups, and that are audited. */
  private static final int MIN_SEQUENCES = 5;

  private boolean coversEveryResult = true;

  /** A suite that runs only a selection leaves the rare results to {@code -Dtests.full}. */
  @BeforeEach
  final void chooseCoverage(TestInfo test) {
    coversEveryResult = !test.getTags().contains("selection") || Boolean.getBoolean("tests.full");
  }

  @Test
  void engineMatchesModel() {
    Set<String> answers = new TreeSet<>();
    var comparison =
        new ModelComparison(
            this::newFixture, ReferenceModel::new, answer -> answers.add(kind(answer)));
    Long singleSeed = Long.getLong("model.seed");
    if (singleSeed != null) {
      assertEqual(singleSeed, comparison);
      return;
    }
    long from = Long.getLong("model.from", 1);
    long end = from + sequences();
    LongStream.range(from, end).forEach(seed -> assertEqual(seed, comparison));
    if (!coversEveryResult) {
      return;
    }
    for (long seed : rarestFirst(end, answers)) {
      if (coversNewResult(seed, answers)) {
        assertEqual(seed, comparison);
      }
    }
    // A store that lacks some calls may need further seeds.
    LongStream.range(end, end + RARE_SEQUENCES)
        .takeWhile(seed -> !answers.containsAll(RESULT_KINDS))
        .filter(seed -> coversNewResult(seed, answers))
        .forEach(seed -> assertEqual(seed, comparison));
    assertThat(answers).as("answers that were met").containsAll(RESULT_KINDS);
  }

  /**
   * Returns seeds that together produce the kinds of results that are not covered yet. The seeds of
   * the rarest kinds come first, because they make many of the others unnecessary.
   */
  private static Deque<Long> rarestFirst(long from, Set<String> covered) {
    Set<String> missing = new HashSet<>(RESULT_KINDS);
    missing.removeAll(covered);
    Deque<Long> seeds = new ArrayDeque<>();
    for (long seed = from; seed < from + RARE_SEQUENCES && !missing.isEmpty(); seed++) {
      if (missing.removeAll(
          ModelComparison.modelResults(CallSequenceGenerator.of(seed))
              .map(ModelContract::kind)
              .collect(Collectors.toSet()))) {
        seeds.addFirst(seed);
      }
    }
    return seeds;
  }

  /**
   * Returns whether a seed's sequence produces a kind of result that is not covered yet. Runs only
   * the model, which is fast.
   */
  private static boolean coversNewResult(long seed, Set<String> covered) {
    return !covered.containsAll(RESULT_KINDS)
        && ModelComparison.modelResults(CallSequenceGenerator.of(seed))
            .map(ModelContract::kind)
            .anyMatch(kind -> !covered.contains(kind));
  }

  /**
   * Returns the kind of a result, which is the result's first word. For a rejection, the kind also
   * includes the rejection code.
   */
  private static String kind(String answer) {
    String[] words = answer.split(" ", 3);
    return words[0].equals("no") || words[0].equals("bad") ? words[0] + " " + words[1] : words[0];
  }

  private static final List<String> RESULT_KINDS =
      List.of(
          "bad argument",
          "claimed",
          "confirmed",
          "coupon",
          "debt",
          "due",
          "expired",
          "holds",
          "issued",
          "manual",
          "metadata",
          "money",
          "no ALREADY_ACCEPTED",
          "no ALREADY_REPLACED",
          "no ALREADY_SHIPPED",
          "no AMOUNT_OUT_OF_RANGE",
          "no BELOW_MINIMUM_ORDER",
          "no CONFLICTING_PAYMENT_EVENT",
          "no COUPON_ALREADY_USED",
          "no COUPON_EXPIRED",
          "no COUPON_ALREADY_ISSUED",
          "no ISSUED_COUPON_NOT_FOUND",
          "no COUPON_NOT_APPLICABLE",
          "no COUPON_NOT_CHANGEABLE",
          "no COUPON_NOT_FOUND",
          "no COUPON_NOT_OPEN",
          "no COUPON_SOLD_OUT",
          "no CUSTOMER_LIMIT_REACHED",
          "no EXTERNAL_ID_TAKEN",
          "no INSUFFICIENT_BALANCE",
          "no KEY_REUSED",
          "no NOT_AWAITING_PAYMENT",
          "no NOT_CANCELLABLE",
          "no NOT_COLLECTABLE",
          "no NOT_CORRECTABLE",
          "no NOT_ERASABLE",
          "no NOT_EXCHANGEABLE",
          "no NOT_FOR_SALE",
          "no NOT_PAYABLE",
          "no NOT_REFUNDABLE",
          "no NOT_REPLACEABLE",
          "no NOT_RETURNED",
          "no NOT_SHIPPABLE",
          "no NOT_WAIVABLE",
          "no NOTHING_TO_HOLD",
          "no ORDER_NOT_FOUND",
          "no ORDER_ON_HOLD",
          "no OUT_OF_STOCK",
          "no PAYMENT_OF_ANOTHER_ORDER",
          "no PRODUCT_OPTION_NOT_FOUND",
          "no PAYMENT_AMOUNT_CHANGED",
          "no PRODUCT_NOT_FOUND",
          "no REFUND_IN_PROGRESS",
          "no REFUND_OUTCOME_UNKNOWN",
          "no REFUND_PART_TOO_LARGE",
          "no REMAINDER_UNPAID",
          "no STOCK_CHANGED",
          "no TOO_FEW_COUPONS",
          "no TOO_MANY_HOLDS",
          "no TOO_MANY_METADATA_KEYS",
          "no TOO_MANY_REPLACEMENTS",
          "no TOO_MANY_RETURNED",
          "no TOO_MUCH_REFUNDED",
          "no USER_ERASED",
          "no USER_NOT_FOUND",
          "no WAITS_FOR_STOCK",
          "no WRITE_OFF_REFUSED",
          "no WRONG_PAYMENT_AMOUNT",
          "nothing",
          "open",
          "option",
          "order",
          "product",
          "quote",
          "refund",
          "refundable",
          "refused",
          "retried",
          "sent",
          "settled",
          "tax",
          "transfers",
          "unidentified",
          "untyped",
          "user",
          "webhook");

  /** Describes how the engine differs from the model for one seed, without shrinking the calls. */
  public static Optional<String> difference(long seed, Supplier<StoreFixture> stores) {
    return new ModelComparison(stores, ReferenceModel::new, answer -> {})
        .difference(CallSequenceGenerator.of(seed));
  }

  private static void assertEqual(long seed, ModelComparison comparison) {
    assertEqual(seed, comparison::difference);
  }

  private static void assertEqual(long seed, Function<List<Call>, Optional<String>> difference) {
    List<Call> calls = CallSequenceGenerator.of(seed);
    if (difference.apply(calls).isPresent()) {
      List<Call> shrunk =
          SequenceShrinker.shrink(calls, rest -> difference.apply(rest).isPresent());
      String steps = shrunk.stream().map(Call::toString).collect(Collectors.joining("\n  "));
      throw new AssertionError(
          "seed %d differs (again with -Dmodel.seed=%d)\n  %s\n%s"
              .formatted(seed, seed, steps, difference.apply(shrunk).orElse("")));
    }
  }

  /**
   * Runs fewer sequences than the test without group commit, because each call in a group needs its
   * own thread.
   */
  @Test
  void groupedCommandsMatchModel() {
    var comparison = new ModelComparison(this::newFixture, ReferenceModel::new, answer -> {});
    Function<List<Call>, Optional<String>> difference =
        calls -> comparison.differenceInGroups(calls, rows -> rows);
    Long singleSeed = Long.getLong("model.seed");
    long from = singleSeed == null ? Long.getLong("model.from", 1) : singleSeed;
    long end = from + (singleSeed == null ? Math.max(MIN_SEQUENCES, sequences() / 100) : 1);
    LongStream.range(from, end).forEach(seed -> assertEqual(seed, difference));
  }

  @Test
  void topUpsAndPayoutsMatchTheirModel() {
    long from = Long.getLong("model.seed", Long.getLong("model.from", 1));
    for (long seed = from; seed < from + Math.max(1, sequences() / 20); seed++) {
      var random = new Random(seed);
      List<WalletAction> actions = List.of(WalletAction.values());
      List<WalletAction> done = new ArrayList<>();
      try (StoreFixture fixture = newFixture();
          var wallet = new Wallet(fixture.open(), engine -> engine, random::nextInt)) {
        while (done.size() < 40) {
          done.add(actions.get(done.size() < 4 ? done.size() % 2 : random.nextInt(actions.size())));
          wallet.perform(done.get(done.size() - 1));
          wallet.check();
        }
        wallet.end();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError(
            "-Dmodel.seed=%s differs after %s: %s".formatted(seed, done, failure), failure);
      }
    }
  }

  @Test
  void auditFindsNoInconsistencyAfterRandomCalls() {
    var comparison = new ModelComparison(this::newFixture, ReferenceModel::new, answer -> {});
    long from = Long.getLong("model.from", 1);
    LongStream.range(from, from + Math.max(MIN_SEQUENCES, sequences() / 20))
        .forEach(
            seed ->
                assertThat(comparison.drifts(CallSequenceGenerator.of(seed)))
                    .as("seed %d", seed)
                    .isEmpty());
  }

  /**
   * Seeds a bug: an option appears sold out the second time that its row is read. Optimistic checks
   * cannot catch this bug, because a rejected command commits nothing.
   */
  private static Rows soldOutWhenSeenAgain(Rows rows) {
    Set<Object> seen = new HashSet<>();
    return new InterceptingRows(rows) {
      @Override
      protected <R> R intercept(Table<R> table, Object key, R row) {
        return row instanceof ProductOptionRow option && !seen.add(key)
            ? table.rowType().cast(option.plus(-option.stock(), option.modifiedAt()))
            : row;
      }
    };
  }

  /**
   * Verifies that the comparison with the model detects a bug that affects only the later commands
   * in a group commit.
   */
  @Test
  void corruptRowWithinGroupCommitIsDetected() {
    var comparison = new ModelComparison(this::newFixture, ReferenceModel::new, answer -> {});
    Optional<List<Call>> found =
        LongStream.rangeClosed(1, 20)
            .mapToObj(CallSequenceGenerator::of)
            .filter(
                calls ->
                    comparison
                        .differenceInGroups(calls, ModelContract::soldOutWhenSeenAgain)
                        .isPresent())
            .findFirst();
    assertThat(found).as("a sequence that tells").isPresent();
    assertThat(comparison.differenceInGroups(found.get(), rows -> rows))
        .as("the same calls, seen rightly")
        .isEmpty();
  }
}
