/** What a resource's status says, in the form that {@code kubectl wait} and GitOps tools understand, and whether other objects are ready. */
@NullMarked
package io.davit.operator.runtime.status;

import org.jspecify.annotations.NullMarked;
