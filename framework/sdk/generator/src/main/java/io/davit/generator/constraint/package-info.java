/** Translates Jakarta Validation and fabric8 constraints to CRD schema validations. */
@NullMarked
package io.davit.generator.constraint;

import org.jspecify.annotations.NullMarked;
