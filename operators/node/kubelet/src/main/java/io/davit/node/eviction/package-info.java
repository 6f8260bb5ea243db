/** Which pods a node ends before their time, since it lacks something. */
@NullMarked
package io.davit.node.eviction;

import org.jspecify.annotations.NullMarked;
