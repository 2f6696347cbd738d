/**
 * The JSON format of the engine's types, for Jackson 2 and 3: ids and money are numbers, a page
 * request is a token, and a rejection has its {@code code} and {@code message}. Register the module
 * for your version of Jackson, or let module discovery find it.
 */
@NullMarked
package io.orderingengine.jackson;

import org.jspecify.annotations.NullMarked;
