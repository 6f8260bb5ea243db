/** Whether a new definition still accepts, and keeps, what a cluster has stored under the old one. */
@NullMarked
package io.davit.generator.change;

import org.jspecify.annotations.NullMarked;
