/** The Node authorizer, which limits a node's access to what its pods need. */
@NullMarked
package io.davit.registry.rbac.nodes;

import org.jspecify.annotations.NullMarked;
