/** Writes the API reference of CRDs in Markdown. */
@NullMarked
package io.davit.generator.reference;

import org.jspecify.annotations.NullMarked;
