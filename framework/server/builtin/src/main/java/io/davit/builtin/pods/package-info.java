/** Defaults and validation for pods and pod templates. */
@NullMarked
package io.davit.builtin.pods;

import org.jspecify.annotations.NullMarked;
