/** Makes the volumes that claims on simulated nodes ask for. */
@NullMarked
package io.davit.node.volumes;

import org.jspecify.annotations.NullMarked;
