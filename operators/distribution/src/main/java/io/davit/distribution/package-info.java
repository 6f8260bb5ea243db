/** Builds container images from directories. */
@NullMarked
package io.davit.distribution;

import org.jspecify.annotations.NullMarked;
