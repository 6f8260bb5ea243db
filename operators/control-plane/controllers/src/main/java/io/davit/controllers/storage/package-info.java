/** Binds PVCs to PVs. */
@NullMarked
package io.davit.controllers.storage;

import org.jspecify.annotations.NullMarked;
