/** The built-in kinds of Kubernetes, found by name: what is special to a kind stands in the package of its family. */
@NullMarked
package io.davit.builtin;

import org.jspecify.annotations.NullMarked;
