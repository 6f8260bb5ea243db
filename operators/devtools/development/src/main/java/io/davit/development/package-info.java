/** Development of operators: an API server inside the application, with the definitions of its custom resources. */
@NullMarked
package io.davit.development;

import org.jspecify.annotations.NullMarked;
