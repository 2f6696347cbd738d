package io.orderingengine.contract.model;

import io.orderingengine.contract.model.drivers.EngineDriver;
import java.util.List;

/** Executes calls one at a time, without group commit. */
record SequentialCallRunner(EngineDriver driver) implements CallRunner {
  @Override
  public List<Call> nextBatch(List<Call> calls) {
    return calls.subList(0, 1);
  }

  @Override
  public List<String> run(List<Call> calls) {
    return calls.stream().map(call -> driver.execute(call).get()).toList();
  }
}
