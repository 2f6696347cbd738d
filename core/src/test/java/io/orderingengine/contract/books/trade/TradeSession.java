package io.orderingengine.contract.books.trade;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The engines, books, random numbers and log that the parts of one {@link RandomTrade} share. */
public final class TradeSession {
  /** The calls so far, for the message of a failure. */
  public final List<String> calls = new ArrayList<>();

  public final Map<TradeSituation, Integer> situations = new EnumMap<>(TradeSituation.class);
  final Random random;
  public final ContractClock clock;
  public final TradeBooks books;
  private final List<OrderingEngine> engines;

  public TradeSession(long seed, List<OrderingEngine> engines, ContractClock clock) {
    random = new Random(seed);
    this.engines = engines;
    this.clock = clock;
    books = new TradeBooks(engines.get(0));
  }

  <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  OrderingEngine engine() {
    return any(engines);
  }

  String key() {
    return "call " + calls.size();
  }

  long someOf(long most) {
    return most < 1 ? 1 : random.nextInt(3) == 0 ? most : 1 + random.nextLong(most);
  }

  void count(TradeSituation situation, boolean hasOccurred) {
    if (hasOccurred) {
      situations.merge(situation, 1, Integer::sum);
    }
  }

  boolean expect(boolean isAccepted, String call, Outcome<?> outcome) {
    calls.add((outcome.isAccepted() ? "" : "rejected ") + call);
    assertThat(outcome.isAccepted()).as("%s", outcome).isEqualTo(isAccepted);
    return isAccepted;
  }

  void expect(Rejection rejection, String call, Outcome<?> outcome) {
    expect(false, call, outcome);
    assertThat(outcome.<Rejection>fold(value -> null, reason -> reason)).isEqualTo(rejection);
  }
}
