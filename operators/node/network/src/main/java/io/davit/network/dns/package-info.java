/** What names mean in a cluster. */
@NullMarked
package io.davit.network.dns;

import org.jspecify.annotations.NullMarked;
