/** Puts together the rules of ClusterRoles that are made of others. */
@NullMarked
package io.davit.controllers.roles;

import org.jspecify.annotations.NullMarked;
