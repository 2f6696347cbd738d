/**
 * Tries every short sequence of actions on one small order. The results are judged by what a
 * shopkeeper can see: the shelf, the provider's statement and the lists of open work.
 */
package io.orderingengine.explorer;
