/** {@code davit backup}: starts, inspects, verifies, restores and deletes backups. */
@NullMarked
package io.davit.app.backup;

import org.jspecify.annotations.NullMarked;
