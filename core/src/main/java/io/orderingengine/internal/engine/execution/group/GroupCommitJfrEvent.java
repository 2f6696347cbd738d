package io.orderingengine.internal.engine.execution.group;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;

@Name("io.orderingengine.Group")
@Label("Group")
@Category("Ordering Engine")
@Description("Commands that shared a transaction")
@StackTrace(false)
final class GroupCommitJfrEvent extends Event {
  @Label("Commands")
  int commands;
}
