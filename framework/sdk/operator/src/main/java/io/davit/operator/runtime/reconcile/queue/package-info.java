/** Turns watch events into queued resources, and decides whether each is reconciled or finalized, and when it runs again. */
@NullMarked
package io.davit.operator.runtime.reconcile.queue;

import org.jspecify.annotations.NullMarked;
