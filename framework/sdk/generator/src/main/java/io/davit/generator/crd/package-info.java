/** Custom resource definitions, made from the classes of their kinds. */
@NullMarked
package io.davit.generator.crd;

import org.jspecify.annotations.NullMarked;
