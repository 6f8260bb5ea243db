/** Where copies are: opens the place that a BackupLocation names, with its key and credentials. */
@NullMarked
package io.davit.copies.location;

import org.jspecify.annotations.NullMarked;
