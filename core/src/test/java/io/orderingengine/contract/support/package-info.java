/** Helpers that the contract shares with other tests. They are not part of the released API. */
package io.orderingengine.contract.support;
