/** The timing of a Lease. It is part of released signatures, so it stays outside {@code leaderelection}. */
@NullMarked
package io.davit.operator.runtime.lead;

import org.jspecify.annotations.NullMarked;
