/** Container image references and registry credentials. */
@NullMarked
package io.davit.model.image;

import org.jspecify.annotations.NullMarked;
