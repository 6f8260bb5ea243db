/** Tests of references from an index, derived values, outcomes and published statuses. */
@NullMarked
package io.davit.test.controllers.contract;

import org.jspecify.annotations.NullMarked;
