/** The strategy for Leases. */
@NullMarked
package io.davit.builtin.coordination;

import org.jspecify.annotations.NullMarked;
