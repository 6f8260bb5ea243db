/** The admission plugins for CEL-based policies, with their bindings and parameters. */
@NullMarked
package io.davit.registry.policy;

import org.jspecify.annotations.NullMarked;
