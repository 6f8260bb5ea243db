/** The rules of flow schemas and priority levels. */
@NullMarked
package io.davit.builtin.flowcontrol;

import org.jspecify.annotations.NullMarked;
