/** The ComponentStatus kind, which reports the health of control plane components. */
@NullMarked
package io.davit.builtin.components;

import org.jspecify.annotations.NullMarked;
