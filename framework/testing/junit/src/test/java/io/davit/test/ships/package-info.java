/** An application with two operators, as users have one. */
@NullMarked
package io.davit.test.ships;

import org.jspecify.annotations.NullMarked;
