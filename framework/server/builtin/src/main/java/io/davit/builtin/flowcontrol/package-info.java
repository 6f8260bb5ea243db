/** Strategies for the API Priority and Fairness kinds. */
@NullMarked
package io.davit.builtin.flowcontrol;

import org.jspecify.annotations.NullMarked;
