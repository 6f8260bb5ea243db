/** Answers "why?": what triggered the last reconcile of a resource, what was decided, and what is waited for. */
@NullMarked
package io.davit.operator.runtime.explain;

import org.jspecify.annotations.NullMarked;
