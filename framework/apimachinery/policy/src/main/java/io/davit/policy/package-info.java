/** Admission policies written as CEL expressions, from the binding to the verdict. */
@NullMarked
package io.davit.policy;

import org.jspecify.annotations.NullMarked;
