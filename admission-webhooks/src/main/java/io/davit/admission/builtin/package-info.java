/** What an API server does to objects of the built-in kinds, without a server. */
@NullMarked
package io.davit.admission.builtin;

import org.jspecify.annotations.NullMarked;
