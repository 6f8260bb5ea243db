/** Wires the parts of an annotated operator, and starts and stops them. */
@NullMarked
package io.davit.operator.runtime.reconcile.startup;

import org.jspecify.annotations.NullMarked;
