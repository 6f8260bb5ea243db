/** The parts of the control plane, as the API tells of them. */
@NullMarked
package io.davit.builtin.components;

import org.jspecify.annotations.NullMarked;
