/** Lets an administrator inspect and repair an operator's stored state. */
@NullMarked
package io.davit.operator.runtime.repair;

import org.jspecify.annotations.NullMarked;
