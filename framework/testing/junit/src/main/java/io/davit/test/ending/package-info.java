/** Captures and compares the final states of test runs. */
@NullMarked
package io.davit.test.ending;

import org.jspecify.annotations.NullMarked;
