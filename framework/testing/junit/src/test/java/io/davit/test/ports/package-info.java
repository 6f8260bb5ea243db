/** An application whose ships have their objects in targets. */
@NullMarked
package io.davit.test.ports;

import org.jspecify.annotations.NullMarked;
