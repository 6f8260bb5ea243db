/** Whether a node accepts the pods that it is given. */
@NullMarked
package io.davit.node.admission;

import org.jspecify.annotations.NullMarked;
