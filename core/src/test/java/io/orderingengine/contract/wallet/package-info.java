/** The model of top-ups and payouts, which the reference model, the explorer and the sweep use. */
package io.orderingengine.contract.wallet;
