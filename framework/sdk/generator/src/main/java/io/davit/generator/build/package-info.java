/** The build step that generates files from compiled classes. */
@NullMarked
package io.davit.generator.build;

import org.jspecify.annotations.NullMarked;
