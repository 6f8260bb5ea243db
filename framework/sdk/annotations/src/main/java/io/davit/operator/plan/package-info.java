/** Reads an operator's class: which method gives whose parameter, in which order methods run, and what is wrong with them. */
@NullMarked
package io.davit.operator.plan;

import org.jspecify.annotations.NullMarked;
