/** The part of {@code .ci/mutants} that runs in the JVM of the tests. */
@NullMarked
package io.davit.test.controllers.mutants;

import org.jspecify.annotations.NullMarked;
