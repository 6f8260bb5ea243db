/** Human-readable explanations of scaling decisions. */
@NullMarked
package io.davit.hpa.explanation;

import org.jspecify.annotations.NullMarked;
