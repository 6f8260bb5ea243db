/** Defaulting and validation of built-in kinds without an API server. */
@NullMarked
package io.davit.admission.builtin;

import org.jspecify.annotations.NullMarked;
