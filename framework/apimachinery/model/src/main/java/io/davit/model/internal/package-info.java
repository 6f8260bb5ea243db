/** Helpers that Davit's modules share, which are not public API and can change in any release. */
@NullMarked
package io.davit.model.internal;

import org.jspecify.annotations.NullMarked;
