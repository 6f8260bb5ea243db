/** Migrates stored custom resources to the storage version of their CRD. */
@NullMarked
package io.davit.operator.runtime.migration;

import org.jspecify.annotations.NullMarked;
