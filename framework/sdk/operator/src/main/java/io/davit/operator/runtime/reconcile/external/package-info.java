/** Schedules the calls of {@code @External} and {@code @Cleanup} methods, and stores their intents and results. */
@NullMarked
package io.davit.operator.runtime.reconcile.external;

import org.jspecify.annotations.NullMarked;
