/** Strategies for PersistentVolumes, PVCs, storage classes and the CSI kinds. */
@NullMarked
package io.davit.builtin.storage;

import org.jspecify.annotations.NullMarked;
