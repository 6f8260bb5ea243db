/** Projects outside the checkout: built, tested and run by processes of their own, as users do. */
@NullMarked
package io.davit.e2e.projects;

import org.jspecify.annotations.NullMarked;
