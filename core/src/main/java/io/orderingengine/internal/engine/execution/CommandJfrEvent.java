package io.orderingengine.internal.engine.execution;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;
import org.jspecify.annotations.Nullable;

@Name("io.orderingengine.Command")
@Label("Command")
@Category("Ordering Engine")
@Description("A command, from the call to its result")
@StackTrace(false)
final class CommandJfrEvent extends Event {
  @Label("Kind")
  @Nullable String kind;

  @Label("Result")
  @Nullable String result;

  @Label("Waited")
  @Description("Until it was first decided")
  @Timespan
  long waited;

  @Label("Attempts")
  int attempts;
}
