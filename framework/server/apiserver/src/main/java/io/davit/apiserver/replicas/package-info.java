/** How several servers on one store behave as one. */
@NullMarked
package io.davit.apiserver.replicas;

import org.jspecify.annotations.NullMarked;
