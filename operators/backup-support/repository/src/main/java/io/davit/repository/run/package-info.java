/** Writes, lists, reads and checks runs. */
@NullMarked
package io.davit.repository.run;

import org.jspecify.annotations.NullMarked;
