/** Builds and pushes multi-platform container images with Jib, without root or a container engine. */
@NullMarked
package io.davit.image;

import org.jspecify.annotations.NullMarked;
