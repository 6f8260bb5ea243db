/** The custom resources of the bundled operators. */
@NullMarked
package io.davit.crds;

import org.jspecify.annotations.NullMarked;
