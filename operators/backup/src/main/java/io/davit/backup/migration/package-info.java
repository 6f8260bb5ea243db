/** Adapts backed-up objects to another cluster with StorageClass mappings, image registry mappings and patches. */
@NullMarked
package io.davit.backup.migration;

import org.jspecify.annotations.NullMarked;
