/** Runs the generator as a step of a Maven build. */
@NullMarked
package io.davit.maven;

import org.jspecify.annotations.NullMarked;
