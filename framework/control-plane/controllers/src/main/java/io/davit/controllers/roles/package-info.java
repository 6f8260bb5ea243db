/** The ClusterRole aggregation controller. */
@NullMarked
package io.davit.controllers.roles;

import org.jspecify.annotations.NullMarked;
