/** An indexed view of a cluster's network objects. */
@NullMarked
package io.davit.network.state;

import org.jspecify.annotations.NullMarked;
