/** Generates the lifecycles of a resource, runs them, checks their safety and liveness, and shrinks those that fail. */
@NullMarked
package io.davit.test.lifecycle;

import org.jspecify.annotations.NullMarked;
