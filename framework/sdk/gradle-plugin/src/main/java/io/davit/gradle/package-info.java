/** The Gradle plugin, which runs the same generator as the Maven plugin. */
@NullMarked
package io.davit.gradle;

import org.jspecify.annotations.NullMarked;
