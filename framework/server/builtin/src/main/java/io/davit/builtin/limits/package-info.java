/** Strategies for LimitRanges and ResourceQuotas. */
@NullMarked
package io.davit.builtin.limits;

import org.jspecify.annotations.NullMarked;
