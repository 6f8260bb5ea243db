/** Analyzes connectivity in a cluster: whether a source can reach a destination, and why. */
@NullMarked
package io.davit.network;

import org.jspecify.annotations.NullMarked;
