/** What a node is told when it starts. */
@NullMarked
package io.davit.containers.settings;

import org.jspecify.annotations.NullMarked;
