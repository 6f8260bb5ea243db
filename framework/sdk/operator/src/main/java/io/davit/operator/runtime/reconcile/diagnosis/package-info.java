/** Finds the causes of a resource's problems, and puts them before their consequences. */
@NullMarked
package io.davit.operator.runtime.reconcile.diagnosis;

import org.jspecify.annotations.NullMarked;
