/** When something happens: whose turn it is to be reconciled, who wants to be woken, and what a schedule says. */
@NullMarked
package io.davit.operator.runtime.schedule;

import org.jspecify.annotations.NullMarked;
