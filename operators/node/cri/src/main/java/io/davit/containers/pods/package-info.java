/** Runs pods on a CRI runtime. */
@NullMarked
package io.davit.containers.pods;

import org.jspecify.annotations.NullMarked;
