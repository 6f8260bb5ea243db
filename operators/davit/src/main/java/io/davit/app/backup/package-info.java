/** {@code davit backup}: starts, inspects, verifies and restores backups. */
@NullMarked
package io.davit.app.backup;

import org.jspecify.annotations.NullMarked;
