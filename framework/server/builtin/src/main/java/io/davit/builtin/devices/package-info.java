/** Strategies for the Dynamic Resource Allocation kinds. */
@NullMarked
package io.davit.builtin.devices;

import org.jspecify.annotations.NullMarked;
