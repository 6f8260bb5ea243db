/** The startup configuration of a node. */
@NullMarked
package io.davit.cri.settings;

import org.jspecify.annotations.NullMarked;
