/** Simulates how an HPA would behave with a different spec. */
@NullMarked
package io.davit.hpa.replay;

import org.jspecify.annotations.NullMarked;
