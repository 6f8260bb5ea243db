/** The startup configuration of a node. */
@NullMarked
package io.davit.containers.settings;

import org.jspecify.annotations.NullMarked;
