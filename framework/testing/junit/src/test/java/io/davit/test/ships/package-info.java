/** A typical application with two operators. */
@NullMarked
package io.davit.test.ships;

import org.jspecify.annotations.NullMarked;
