/** Exports objects to a Git repository as plain YAML files. */
@NullMarked
package io.davit.backup.git;

import org.jspecify.annotations.NullMarked;
