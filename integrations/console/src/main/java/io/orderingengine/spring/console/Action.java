package io.orderingengine.spring.console;

import java.util.function.Function;

/**
 * Something that an operator can do. The console asks for confirmation, runs the action, and
 * records who requested it.
 *
 * @param code the action's name in URLs
 * @param question renders what the action will do, with the fields to fill in, or why it is not
 *     possible
 * @param run runs the action and renders the result
 */
record Action(
    String code,
    Message title,
    Function<PageContext, Html> question,
    Function<PageContext, Html> run) {}
