/** What is known of a cluster's network. */
@NullMarked
package io.davit.network.state;

import org.jspecify.annotations.NullMarked;
