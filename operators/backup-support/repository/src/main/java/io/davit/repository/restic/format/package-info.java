/**
 * Reads and writes the files of a restic repository, in version 2 of its format.
 *
 * @see <a href="https://restic.readthedocs.io/en/stable/100_references.html#design">restic's design document</a>
 */
@NullMarked
package io.davit.repository.restic.format;

import org.jspecify.annotations.NullMarked;
