/** The rules of leases. */
@NullMarked
package io.davit.builtin.coordination;

import org.jspecify.annotations.NullMarked;
