/** Tests the manual's console login. It is here because this module has Spring Security. */
@NullMarked
package io.orderingengine.login;

import org.jspecify.annotations.NullMarked;
