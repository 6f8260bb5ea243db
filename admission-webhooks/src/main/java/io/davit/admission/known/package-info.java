/** The other objects that policies look at: namespaces, parameters, and what Java policies compare with. */
@NullMarked
package io.davit.admission.known;

import org.jspecify.annotations.NullMarked;
