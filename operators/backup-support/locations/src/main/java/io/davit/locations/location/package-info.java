/** Resolves a BackupLocation to a repository, with its encryption key and credentials. */
@NullMarked
package io.davit.locations.location;

import org.jspecify.annotations.NullMarked;
