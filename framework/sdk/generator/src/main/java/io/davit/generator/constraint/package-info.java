/** Constraints of Jakarta Validation and of fabric8, as a schema says them. */
@NullMarked
package io.davit.generator.constraint;

import org.jspecify.annotations.NullMarked;
