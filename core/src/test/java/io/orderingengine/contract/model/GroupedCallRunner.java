package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.groups.GroupCommitHarness;
import io.orderingengine.contract.model.drivers.EngineDriver;
import io.orderingengine.contract.support.BackgroundCall;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Executes consecutive calls in one group commit, as long as no call depends on another's result.
 *
 * @param withLedger the orders that may have provider payments or exchanges
 * @param withRefund the orders that may have refunds or exchanged units
 */
record GroupedCallRunner(
    EngineDriver driver, GroupCommitHarness groups, Set<Long> withLedger, Set<Long> withRefund)
    implements CallRunner {
  GroupedCallRunner(EngineDriver driver, GroupCommitHarness groups) {
    this(driver, groups, new HashSet<>(), new HashSet<>());
  }

  @Override
  public List<Call> nextBatch(List<Call> calls) {
    int end = 1;
    trackLedger(calls.get(0));
    boolean isAlone = mustRunAlone(calls.get(0));
    trackRefund(calls.get(0));
    if (!isAlone) {
      while (end < calls.size()
          && !mustRunAlone(calls.get(end))
          && CallDependencies.referencesExist(calls.get(end), driver.numbers())
          && !rereadsLedger(calls.get(end), calls.subList(0, end))) {
        trackRefund(calls.get(end));
        end++;
      }
    }
    return calls.subList(0, end);
  }

  /** The clock stands still, so an order's second refund needs a later read for its sequence. */
  private boolean mustRunAlone(Call call) {
    return CallDependencies.mustRunAlone(call, driver.numbers())
        || withRefund.contains(refundedOrder(call));
  }

  private void trackRefund(Call call) {
    Long order = refundedOrder(call);
    if (order != null) {
      withRefund.add(order);
    }
  }

  /** Returns the order whose money or units a call takes back, or null. */
  private static Long refundedOrder(Call call) {
    if (call instanceof Call.AsCredit c) {
      return refundedOrder(c.refund());
    }
    boolean isRefund =
        call instanceof Call.Refund
            || call instanceof Call.RefundMoney
            || call instanceof Call.GrantRefund
            || call instanceof Call.Waive
            || call instanceof Call.Exchange;
    return isRefund ? ((Call.OnOrder) call).order() : null;
  }

  private void trackLedger(Call call) {
    if (call instanceof Call.OnLedger c) {
      withLedger.add(c.order());
    } else if (call instanceof Call.GrantRefund c) {
      withLedger.add(c.order());
    } else if (call instanceof Call.Exchange c) {
      withLedger.add(c.order());
    } else if (call instanceof Call.WriteOff c) {
      withLedger.add(c.order());
    } else if (call instanceof Call.OpenPayment c) {
      withLedger.add(c.order());
    }
  }

  /**
   * Returns whether a call would have to leave its group commit to reread an order's payments. This
   * happens if an earlier call in the group changes the same order.
   */
  private boolean rereadsLedger(Call call, List<Call> earlier) {
    trackLedger(call);
    return call instanceof Call.OnOrder c
        && withLedger.contains(c.order())
        && earlier.stream()
            .anyMatch(other -> other instanceof Call.OnOrder o && o.order() == c.order());
  }

  @Override
  public List<String> run(List<Call> calls) {
    if (calls.size() == 1) {
      return List.of(driver.execute(calls.get(0)).get());
    }
    List<Supplier<Supplier<String>>> made =
        calls.stream().<Supplier<Supplier<String>>>map(call -> () -> driver.execute(call)).toList();
    List<BackgroundCall<Supplier<String>>> group = groups.runAsGroup(made);
    List<Supplier<String>> answers = group.stream().map(BackgroundCall::result).toList();
    assertThat(groups.groupCount()).as("groups of %s", calls).isLessThanOrEqualTo(1);
    return answers.stream().map(Supplier::get).toList();
  }
}
