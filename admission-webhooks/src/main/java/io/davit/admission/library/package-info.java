/** Built-in policies, each with passing and failing examples. */
@NullMarked
package io.davit.admission.library;

import org.jspecify.annotations.NullMarked;
