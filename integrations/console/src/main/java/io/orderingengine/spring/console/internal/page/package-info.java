/** What every page uses: its request and response, components, addresses and bounded reads. */
@NullMarked
package io.orderingengine.spring.console.internal.page;

import org.jspecify.annotations.NullMarked;
