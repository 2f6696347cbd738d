package io.orderingengine.contract.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.Calling;
import io.orderingengine.contract.GroupedEngine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Executes consecutive calls in one group commit, as long as no call depends on another's result.
 *
 * @param followsShop whether recording a payment event may turn on refund tracking
 * @param withLedger the orders that may have provider payments
 */
record InGroups(EngineSide side, GroupedEngine groups, boolean followsShop, Set<Long> withLedger)
    implements Asking {
  InGroups(EngineSide side, GroupedEngine groups, List<Call> calls) {
    this(side, groups, Call.followShop(calls), new HashSet<>());
  }

  @Override
  public List<Call> first(List<Call> calls) {
    int end = 1;
    note(calls.get(0));
    if (!standsAlone(calls.get(0))) {
      while (end < calls.size()
          && !standsAlone(calls.get(end))
          && References.areKnown(calls.get(end), side.numbers())
          && !readsAgain(calls.get(end), calls.subList(0, end))) {
        end++;
      }
    }
    return calls.subList(0, end);
  }

  private boolean standsAlone(Call call) {
    return References.standsAlone(call, side.numbers())
        || (followsShop && call instanceof Call.RecordEvent);
  }

  private void note(Call call) {
    if (call instanceof Call.OnLedger c) {
      withLedger.add(c.order());
    } else if (call instanceof Call.OpenPayment c) {
      withLedger.add(c.order());
    }
  }

  /**
   * Returns whether a call would leave its group to reread an order's ledger, which happens if an
   * earlier call in the group changes that order.
   */
  private boolean readsAgain(Call call, List<Call> earlier) {
    note(call);
    return call instanceof Call.OnOrder c
        && withLedger.contains(c.order())
        && earlier.stream()
            .anyMatch(other -> other instanceof Call.OnOrder o && o.order() == c.order());
  }

  @Override
  public List<String> answers(List<Call> calls) {
    if (calls.size() == 1) {
      return List.of(side.make(calls.get(0)).get());
    }
    List<Supplier<Supplier<String>>> made =
        calls.stream().<Supplier<Supplier<String>>>map(call -> () -> side.make(call)).toList();
    List<Calling<Supplier<String>>> group = groups.together(made);
    List<Supplier<String>> answers = group.stream().map(Calling::told).toList();
    assertThat(groups.groups()).as("groups of calls made together").isLessThanOrEqualTo(1);
    return answers.stream().map(Supplier::get).toList();
  }
}
