/** What nodes may do: beside their role, it depends on the pods that they run. */
@NullMarked
package io.davit.registry.rbac.nodes;

import org.jspecify.annotations.NullMarked;
