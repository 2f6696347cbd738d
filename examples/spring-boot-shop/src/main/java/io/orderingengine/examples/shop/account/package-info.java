/** Customer accounts, the login, access rules, and the session store. */
@NullMarked
package io.orderingengine.examples.shop.account;

import org.jspecify.annotations.NullMarked;
