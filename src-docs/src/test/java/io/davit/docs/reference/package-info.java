/** Generates the reference pages of the guide from the code. */
@NullMarked
package io.davit.docs.reference;

import org.jspecify.annotations.NullMarked;
