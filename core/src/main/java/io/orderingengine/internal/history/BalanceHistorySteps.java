package io.orderingengine.internal.history;

import static io.orderingengine.order.OrderHistoryType.CANCELLED;
import static io.orderingengine.order.OrderHistoryType.CHARGED_BACK;
import static io.orderingengine.order.OrderHistoryType.COUPON_CHANGED;
import static io.orderingengine.order.OrderHistoryType.EXPIRED;
import static io.orderingengine.order.OrderHistoryType.PAYMENT_RECEIVED;
import static io.orderingengine.order.OrderHistoryType.REFUNDED;
import static io.orderingengine.order.OrderHistoryType.REFUND_FAILED;
import static io.orderingengine.order.OrderHistoryType.REINSTATED;
import static io.orderingengine.order.OrderHistoryType.RETURNED_TO_BALANCE;

import io.orderingengine.internal.command.order.OrderFacts;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.OrderRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges an order's balance entries into its history steps. A debit becomes a separate step, and a
 * credit is attached to the step that caused it. Missing entries are derived from the order's
 * amounts; an entry is missing if it was not read, or if an earlier version stored it without the
 * order id.
 */
record BalanceHistorySteps(HistoryRows source, OrderFacts facts) {
  /** Returns {@code others} merged with the balance steps, sorted by recording time. */
  List<HistoryStep> addTo(Stream<HistoryStep> others) {
    Stream<HistoryStep> entries = entries().map(BalanceHistorySteps::step);
    List<HistoryStep> steps = new ArrayList<>();
    for (HistoryStep step :
        Stream.of(missingDebits(), others, entries)
            .flatMap(each -> each)
            .sorted(HistoryStep.RECORDED_FIRST)
            .toList()) {
      HistoryStep cause = step.is(RETURNED_TO_BALANCE) ? causeOf(step, steps) : null;
      if (cause != null) {
        cause.balanceChange = step.balanceChange;
      } else {
        steps.add(step);
      }
    }
    addMissingCredits(steps);
    return steps;
  }

  /**
   * Returns the non-zero balance entries, or none if the balance never paid for the order. The
   * import treats a credit for such an order as a provider refund.
   */
  private Stream<BalanceHistoryRow> entries() {
    List<BalanceHistoryRow> rows = source.balanceEntries();
    boolean wasDebited = facts.balancePart() > 0 || rows.stream().anyMatch(row -> row.amount() < 0);
    return rows.stream().filter(row -> wasDebited && row.amount() != 0);
  }

  private static HistoryStep step(BalanceHistoryRow entry) {
    return change(entry.createdAt(), entry.id(), -entry.amount());
  }

  private static HistoryStep change(Instant time, long id, long amount) {
    var step = new HistoryStep(amount > 0 ? PAYMENT_RECEIVED : RETURNED_TO_BALANCE, time, id);
    step.balanceChange = amount;
    return step.amount(Math.abs(amount));
  }

  /**
   * Returns the latest step with the credit's timestamp that could have caused the credit, or null.
   * This is not always the preceding step, because a step that updates a row sorts by that row's
   * older id.
   */
  private @Nullable HistoryStep causeOf(HistoryStep credit, List<HistoryStep> earlier) {
    return earlier.stream()
        .filter(step -> step.time.equals(credit.time) && step.balanceChange == 0)
        .filter(step -> canCause(step, credit, earlier))
        .reduce((first, second) -> second.is(REFUND_FAILED) ? first : second)
        .orElse(null);
  }

  /**
   * Returns whether {@code step} could have caused {@code credit}. A payment event causes a credit
   * only if the balance has covered a chargeback.
   */
  private boolean canCause(HistoryStep step, HistoryStep credit, List<HistoryStep> earlier) {
    return switch (step.type) {
      case REFUNDED, CANCELLED, EXPIRED -> true;
      case COUPON_CHANGED ->
          credit.amount
              == earlier.stream().mapToLong(each -> each.balanceChange - each.priceChange).sum();
      case PAYMENT_RECEIVED, REINSTATED, REFUND_FAILED ->
          earlier.stream().anyMatch(this::mayHaveSettled);
      default -> false;
    };
  }

  private boolean mayHaveSettled(HistoryStep step) {
    return step.is(CHARGED_BACK) || (step.balanceChange > 0 && isAfterPayment(step.time));
  }

  private boolean isAfterPayment(Instant time) {
    Instant paidAt = source.rows().payment().paidAt();
    return paidAt != null && time.isAfter(paidAt);
  }

  private Stream<HistoryStep> missingDebits() {
    OrderRow order = source.rows().order();
    boolean addsUp = -sum(source.balanceEntries().stream()) == facts.takenFromBalance();
    long debited =
        -sum(
            source.balanceEntries().stream()
                .filter(row -> row.amount() < 0 && (addsUp || !isAfterPayment(row.createdAt()))));
    long missing = Math.max(0, facts.balancePart() - debited);
    long atPlacement = Math.min(missing, Objects.requireNonNullElse(order.balanceAmount(), 0L));
    Instant paidAt =
        Objects.requireNonNullElse(source.rows().payment().paidAt(), order.createdAt());
    return Stream.of(
            change(order.createdAt(), 0, atPlacement), change(paidAt, 0, missing - atPlacement))
        .filter(step -> step.amount > 0);
  }

  private static long sum(Stream<BalanceHistoryRow> entries) {
    return entries.mapToLong(BalanceHistoryRow::amount).sum();
  }

  /**
   * Derives the credits that have no balance entry. Each refund gets the balance's share of its
   * amount, and the cancellation gets the rest.
   */
  private void addMissingCredits(List<HistoryStep> steps) {
    long missing =
        steps.stream().mapToLong(step -> step.balanceChange).sum() - facts.takenFromBalance();
    long refunded = 0;
    for (HistoryStep step : steps) {
      if (step.is(REFUNDED) && step.followsPayment) {
        long share = facts.balanceShareOf(refunded + step.amount) - facts.balanceShareOf(refunded);
        refunded += step.amount;
        missing -= credit(step, Math.min(share, missing));
      }
    }
    for (HistoryStep step : steps) {
      missing -= step.isCancellation() ? credit(step, missing) : 0;
    }
  }

  /**
   * Attaches a credit to the step and returns the credited amount. Returns 0 if the step already
   * has a balance change.
   */
  private static long credit(HistoryStep step, long amount) {
    long credited = step.balanceChange == 0 ? Math.max(0, amount) : 0;
    step.balanceChange -= credited;
    return credited;
  }
}
