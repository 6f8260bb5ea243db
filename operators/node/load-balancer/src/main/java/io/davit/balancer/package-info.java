/** Lets programs on this machine reach what a cluster offers to the outside. */
@NullMarked
package io.davit.balancer;

import org.jspecify.annotations.NullMarked;
