/** The tests of the API and the data of earlier releases. */
package io.orderingengine.compatibility;
