/** Makes container images out of directories of files. */
@NullMarked
package io.davit.distribution;

import org.jspecify.annotations.NullMarked;
