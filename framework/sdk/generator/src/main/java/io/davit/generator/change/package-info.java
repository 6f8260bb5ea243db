/** Checks that a new CRD still accepts and preserves the objects stored under the old one. */
@NullMarked
package io.davit.generator.change;

import org.jspecify.annotations.NullMarked;
