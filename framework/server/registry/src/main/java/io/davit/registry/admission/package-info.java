/** Admission plugins, which mutate or reject writes after decoding. */
@NullMarked
package io.davit.registry.admission;

import org.jspecify.annotations.NullMarked;
