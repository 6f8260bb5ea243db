/** Runs pods on a CRI runtime. */
@NullMarked
package io.davit.cri.pods;

import org.jspecify.annotations.NullMarked;
