/** Threads, time and a network that a seed controls. */
@NullMarked
package io.davit.test.simulation;

import org.jspecify.annotations.NullMarked;
