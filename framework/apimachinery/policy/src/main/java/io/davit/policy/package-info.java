/** Matches and evaluates CEL admission policies and their bindings. */
@NullMarked
package io.davit.policy;

import org.jspecify.annotations.NullMarked;
