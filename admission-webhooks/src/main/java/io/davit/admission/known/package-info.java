/** The additional objects that policies read: namespaces, parameters, and lookups of Java policies. */
@NullMarked
package io.davit.admission.known;

import org.jspecify.annotations.NullMarked;
