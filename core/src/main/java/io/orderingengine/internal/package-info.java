/**
 * The implementation of the API, with one package for each subject. {@code ShopEngine} wires them.
 */
@NullMarked
package io.orderingengine.internal;

import org.jspecify.annotations.NullMarked;
