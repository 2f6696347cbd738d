/** HTML, amounts of money and localized texts. */
@NullMarked
package io.orderingengine.spring.console.internal.text;

import org.jspecify.annotations.NullMarked;
