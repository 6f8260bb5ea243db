/** The lifecycle that the stateful parts of an operator share. */
@NullMarked
package io.davit.operator.runtime.reconcile.component;

import org.jspecify.annotations.NullMarked;
