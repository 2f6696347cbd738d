/** Routes, access, the layout, and the search across all subjects. */
@NullMarked
package io.orderingengine.spring.console.internal.web;

import org.jspecify.annotations.NullMarked;
