package io.orderingengine.spring;

import io.orderingengine.FailingTask;
import io.orderingengine.Maintenance;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import java.util.List;
import java.util.Map;

/** Reads the maintenance tasks that keep failing, for metrics and the health check. Thread-safe. */
record MaintenanceStatus(OrderingEngine engine) {
  int failedRuns(MaintenanceTask task) {
    return failing().stream()
        .filter(each -> each.task() == task)
        .mapToInt(FailingTask::failedRuns)
        .sum();
  }

  /** Returns no details while all tasks work. */
  Map<String, Object> healthDetails() {
    List<String> tasks = failing().stream().map(FailingTask::toString).toList();
    return tasks.isEmpty() ? Map.of() : Map.of("failingTasks", tasks);
  }

  private List<FailingTask> failing() {
    Maintenance maintenance = engine.maintenance(); // null for a mocked engine
    return maintenance == null ? List.of() : maintenance.failingTasks();
  }
}
