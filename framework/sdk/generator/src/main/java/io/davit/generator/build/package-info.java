/** Generation as a step of a build, from compiled classes to files. */
@NullMarked
package io.davit.generator.build;

import org.jspecify.annotations.NullMarked;
