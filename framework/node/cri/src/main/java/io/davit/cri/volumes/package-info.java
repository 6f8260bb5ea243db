/** The volumes of pods, as directories of the node. */
@NullMarked
package io.davit.cri.volumes;

import org.jspecify.annotations.NullMarked;
