/** Runs the steps of a reconciliation as dry runs, for the upgrade preview. */
@NullMarked
package io.davit.operator.runtime.reconcile.preview;

import org.jspecify.annotations.NullMarked;
