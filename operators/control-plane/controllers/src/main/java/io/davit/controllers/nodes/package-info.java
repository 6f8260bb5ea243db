/** Looks after nodes: what their condition means for pods. */
@NullMarked
package io.davit.controllers.nodes;

import org.jspecify.annotations.NullMarked;
