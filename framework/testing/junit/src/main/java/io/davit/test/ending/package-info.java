/** How a run of a test ended, and what is different after another one. */
@NullMarked
package io.davit.test.ending;

import org.jspecify.annotations.NullMarked;
