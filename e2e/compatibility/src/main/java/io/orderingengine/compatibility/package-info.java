/** The tests of the API's layout, and of the data of earlier releases. */
package io.orderingengine.compatibility;
